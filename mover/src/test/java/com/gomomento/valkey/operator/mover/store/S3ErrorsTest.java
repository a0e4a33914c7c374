package com.gomomento.valkey.operator.mover.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.mover.task.Fields;
import com.gomomento.valkey.operator.mover.task.StoreSpec;
import com.gomomento.valkey.operator.mover.task.Task;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.services.s3.model.S3Exception;
import tools.jackson.databind.node.ObjectNode;

class S3ErrorsTest {
    /** Otherwise one error of the gateway in front of R2 would end a whole restore. */
    @ParameterizedTest
    @ValueSource(ints = {408, 429, 500, 502, 503, 504, 520, 524, 599})
    void aPassingErrorIsRepeated(int status) {
        assertThat(mayPass(status)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {301, 400, 403, 404, 412, 501, 507})
    void aLastingErrorIsNotRepeated(int status) {
        assertThat(mayPass(status)).isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            AES256  | 501 |                       |                                       | s3.encryption asks for AES256
            AES256  | 400 | InvalidArgument       | x-amz-server-side-encryption is wrong | s3.encryption asks for AES256
            aws:kms | 400 | KMS.NotFoundException | Invalid keyId                         | s3.encryption asks for aws:kms
            aws:kms | 403 | AccessDenied          | may not perform: kms:GenerateDataKey  | s3.encryption asks for aws:kms
            aws:kms | 403 | AccessDenied          | no s3:PutObject on encrypted-kms      | give them the right
                    | 501 | NotImplemented        | no such operation                     | lacks a part of S3
            """)
    void theAdviceFitsTheCause(String encryption, int status, String code, String message, String advice) {
        ObjectNode task = Fields.JSON.createObjectNode();
        task.putObject("store").putObject("s3").put("bucket", "backups").put("encryption", encryption);
        Exception answer = S3Exception.builder()
                .statusCode(status)
                .awsErrorDetails(AwsErrorDetails.builder()
                        .errorCode(code)
                        .errorMessage(message)
                        .build())
                .build();

        assertThat(S3Errors.failure((StoreSpec.S3) Task.parse(task.toString()).store(), "it can't be written", answer))
                .hasMessageContaining(advice);
    }

    private static boolean mayPass(int status) {
        return S3Errors.mayPass(S3Exception.builder().statusCode(status).build(), true);
    }
}

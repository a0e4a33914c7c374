package com.gomomento.valkey.operator.mover.store;

import com.gomomento.valkey.operator.core.backup.Store.Encryption;
import com.gomomento.valkey.operator.mover.task.StoreSpec;
import java.io.IOException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import software.amazon.awssdk.awscore.exception.AwsServiceException;

/** Turns the SDK's exceptions into sentences for users. */
final class S3Errors {
    private static final int LONGEST_QUOTE = 200;
    private static final int NOT_IMPLEMENTED = 501;

    /** The name of a bucket or a role may have these words, too, so they count only in the forms that errors have. */
    private static final Pattern ABOUT_ENCRYPTION = Pattern.compile(
            "^\\w*(KMS|Encryption)|\\bkms:[A-Z]|\\bKMS\\b|(?i:side.encryption|encryption (method|algorithm))");

    private static final Set<Integer> PASSING_CLIENT_ERRORS = Set.of(408, 429);

    /** "Not Implemented" and "Insufficient Storage". Any other may pass, also those that gateways invent, such as Cloudflare's 520 to 530. */
    private static final Set<Integer> LASTING_SERVER_ERRORS = Set.of(NOT_IMPLEMENTED, 507);

    /** Credentials that have expired are renewed by the token service, or by whoever writes the Secret. */
    private static final Set<String> PASSING_CODES =
            Set.of("RequestTimeout", "ConditionalRequestConflict", "InternalError", "ExpiredToken");

    private S3Errors() {}

    static StoreFailure failure(StoreSpec.S3 spec, String what, Exception e) {
        if (e instanceof S3Credentials.RoleFailure) {
            return new StoreFailure(
                    what + ": the role of the service account gives no credentials " + quote(deepest(e))
                            + "; check its trust policy, and that the pod reaches the token service",
                    e,
                    false);
        }
        if (e instanceof AwsServiceException answer) {
            // A gateway's error says nothing about the store behind it.
            return new StoreFailure(what + ": " + answered(spec, answer), e, answer.statusCode() >= 500);
        }
        return new StoreFailure(what + ": " + unanswered(spec, e), e, true);
    }

    /**
     * True if the same call may succeed in a moment.
     *
     * @param known true if the store has answered before, which proves its name and its certificate
     */
    static boolean mayPass(Exception e, boolean known) {
        return causes(e)
                .filter(AwsServiceException.class::isInstance)
                .map(AwsServiceException.class::cast)
                .findFirst()
                .map(answer -> mayPass(answer.statusCode()) || PASSING_CODES.contains(code(answer)))
                .orElseGet(() -> has(e, IOException.class)
                        && (known || !(has(e, SSLException.class) || has(e, UnknownHostException.class))));
    }

    private static boolean mayPass(int status) {
        return status >= 500 ? !LASTING_SERVER_ERRORS.contains(status) : PASSING_CLIENT_ERRORS.contains(status);
    }

    /** Returns S3's name for the error, which an answer to HEAD or from another kind of server lacks. */
    static String code(AwsServiceException e) {
        return e.awsErrorDetails() == null
                ? ""
                : Objects.requireNonNullElse(e.awsErrorDetails().errorCode(), "");
    }

    private static String answered(StoreSpec.S3 spec, AwsServiceException e) {
        String credentials = spec.place()
                .credentialsSecret()
                .map(name -> "the Secret " + name)
                .orElse("the service account");
        // The JDK drops the document of a 401, with which R2 refuses a key.
        String code = e.statusCode() == 401 ? "Unauthorized" : code(e);
        Optional<Encryption> encryption = spec.place().encryption();
        if (encryption.isPresent() && isAboutEncryption(e)) {
            return status(e) + "; s3.encryption asks for " + encryption.get().algorithm()
                    + encryption.get().kmsKeyId().map(" with the key "::concat).orElse("")
                    + ", so set that up in the store, or correct or remove s3.encryption";
        }
        if (e.statusCode() == NOT_IMPLEMENTED) {
            return status(e)
                    + "; it lacks a part of S3 that the mover needs, so check s3.endpoint, or use another store";
        }
        return switch (code) {
            case "NoSuchBucket" ->
                "the bucket " + spec.place().bucket() + " does not exist; create it, or correct s3.bucket";
            case "InvalidAccessKeyId", "SignatureDoesNotMatch", "ExpiredToken", "InvalidToken", "Unauthorized" ->
                "the store doesn't accept the credentials of " + credentials + " (" + code + "); correct them";
            case "AccessDenied" ->
                "the store denies it to the credentials of " + credentials + "; give them the right"
                        + (spec.place().encryption().isEmpty()
                                ? ", or set s3.encryption if the bucket's policy demands that of uploads"
                                : "");
            case "PermanentRedirect", "AuthorizationHeaderMalformed", "IllegalLocationConstraintException" ->
                "the bucket is in another region (" + code + "); correct s3.region";
            case "NoSuchUpload" -> "something else has aborted the upload";
            case "PreconditionFailed" -> "it was replaced while it was read";
            case "QuotaExceeded", "XMinioStorageFull", "XMinioAdminBucketQuotaExceeded", "InsufficientStorage" ->
                "the store is full; enlarge it, or keep fewer backups";
            case "" ->
                "the answer is HTTP " + e.statusCode() + " and no error of S3; check s3.endpoint and s3.pathStyle";
            default -> status(e) + (e.statusCode() >= 500 ? "; check that it is healthy and has room" : "");
        };
    }

    /** Stores have many codes for that. Those that lack encryption often only say that some header is not implemented. */
    private static boolean isAboutEncryption(AwsServiceException e) {
        return e.statusCode() == NOT_IMPLEMENTED
                || ABOUT_ENCRYPTION.matcher(details(e)).find();
    }

    private static String status(AwsServiceException e) {
        return "the store answers HTTP " + e.statusCode() + (code(e).isEmpty() ? "" : " " + quote(details(e)));
    }

    private static String details(AwsServiceException e) {
        return code(e).isEmpty() ? "" : code(e) + ": " + e.awsErrorDetails().errorMessage();
    }

    private static String unanswered(StoreSpec.S3 spec, Exception e) {
        if (has(e, CertificateException.class)) {
            return "the store's certificate is not trusted " + quote(deepest(e))
                    + "; check s3.endpoint, and name its CA in s3.caSecretRef";
        }
        if (deepest(e).contains("Unable to tunnel through proxy")) {
            return "the proxy refuses the connection " + quote(deepest(e)) + "; let the mover through without a login";
        }
        if (has(e, SSLException.class)) {
            return "TLS fails " + quote(deepest(e)) + "; if the store has no TLS, begin s3.endpoint with http://";
        }
        if (has(e, UnknownHostException.class)) {
            return "the store's host is unknown " + quote(deepest(e))
                    + "; check s3.endpoint, s3.region and s3.pathStyle";
        }
        if (spec.credentialsDir().isEmpty() && String.valueOf(e.getMessage()).contains("Unable to load credentials")) {
            return "the pod has no credentials; set s3.credentialsSecretRef, or a serviceAccountName that has a role";
        }
        return "the store " + (has(e, ConnectException.class) ? "can't be reached " : "doesn't answer ")
                + quote(deepest(e)) + "; check the store, s3.endpoint and the network policies";
    }

    private static Stream<Throwable> causes(Throwable e) {
        return Stream.iterate(e, Objects::nonNull, Throwable::getCause).limit(20);
    }

    private static boolean has(Throwable e, Class<? extends Throwable> type) {
        return causes(e).anyMatch(type::isInstance);
    }

    private static String deepest(Throwable e) {
        return causes(e).map(Throwable::getMessage).filter(Objects::nonNull).reduce("no reason", (_, deeper) -> deeper);
    }

    private static String quote(String text) {
        String line = text.replaceAll("\\s+", " ").replaceAll("[. ]+$", "");
        return "(" + line.substring(0, Math.min(line.length(), LONGEST_QUOTE)) + ")";
    }
}

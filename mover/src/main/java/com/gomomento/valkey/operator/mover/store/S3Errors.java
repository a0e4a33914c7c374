package com.gomomento.valkey.operator.mover.store;

import com.gomomento.valkey.operator.mover.task.StoreSpec;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.util.Objects;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import software.amazon.awssdk.awscore.exception.AwsServiceException;

/** Turns the SDK's exceptions into sentences for users. */
final class S3Errors {
    private static final int LONGEST_QUOTE = 200;

    private S3Errors() {}

    static StoreFailure failure(StoreSpec.S3 spec, String what, Exception e) {
        if (e instanceof AwsServiceException answer) {
            // A gateway's error says nothing about the store behind it.
            return new StoreFailure(what + ": " + answered(spec, answer), e, answer.statusCode() >= 500);
        }
        return new StoreFailure(what + ": " + unanswered(spec, e), e, true);
    }

    /** Returns S3's name for the error, which an answer to HEAD or from another kind of server lacks. */
    static String code(AwsServiceException e) {
        return e.awsErrorDetails() == null
                ? ""
                : Objects.requireNonNullElse(e.awsErrorDetails().errorCode(), "");
    }

    private static String answered(StoreSpec.S3 spec, AwsServiceException e) {
        String credentials =
                spec.credentialsSecret().map(name -> "the Secret " + name).orElse("the service account");
        String code = code(e);
        return switch (code) {
            case "NoSuchBucket" -> "the bucket " + spec.bucket() + " does not exist; create it, or correct s3.bucket";
            case "InvalidAccessKeyId", "SignatureDoesNotMatch", "ExpiredToken", "InvalidToken" ->
                "the store doesn't accept the credentials of " + credentials + " (" + code + "); correct them";
            case "AccessDenied" -> "the store denies it to the credentials of " + credentials + "; give them the right";
            case "PermanentRedirect", "AuthorizationHeaderMalformed", "IllegalLocationConstraintException" ->
                "the bucket is in another region (" + code + "); correct s3.region";
            case "NoSuchUpload" -> "something else has aborted the upload";
            case "PreconditionFailed" -> "it was replaced while it was read";
            case "QuotaExceeded", "XMinioStorageFull", "XMinioAdminBucketQuotaExceeded", "InsufficientStorage" ->
                "the store is full; enlarge it, or keep fewer backups";
            case "" ->
                "the answer is HTTP " + e.statusCode() + " and no error of S3; check s3.endpoint and s3.pathStyle";
            default ->
                "the store answers HTTP " + e.statusCode() + " "
                        + quote(code + ": " + e.awsErrorDetails().errorMessage())
                        + (e.statusCode() >= 500 ? "; check that it is healthy and has room" : "");
        };
    }

    private static String unanswered(StoreSpec.S3 spec, Exception e) {
        if (has(e, CertificateException.class)) {
            return "the store's certificate is not trusted " + quote(deepest(e))
                    + "; check s3.endpoint, and name its CA in s3.caSecretRef";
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

package com.gomomento.valkey.operator.kubernetes.http;

import static java.net.HttpURLConnection.HTTP_CONFLICT;
import static java.net.HttpURLConnection.HTTP_FORBIDDEN;
import static java.net.HttpURLConnection.HTTP_GONE;
import static java.net.HttpURLConnection.HTTP_NOT_FOUND;

import com.gomomento.valkey.operator.core.port.ActionResult;

/** The outcome of one call to the API server. */
public sealed interface Answer {

    /** The API server answered, with success or with an error. */
    record Reply(int code, KubeObject body) implements Answer {

        /** An error may quote a whole object, and it is remembered for each action that was refused. */
        private static final int LONGEST_MESSAGE = 2048;

        /** True if the API server no longer has the {@code resourceVersion} to watch from (410). */
        public boolean expired() {
            return code == HTTP_GONE;
        }

        public String reason() {
            return body.text("reason").orElse("");
        }

        /** The API server's own error text. */
        public String message() {
            return body.text("message")
                    .map(text -> text.length() > LONGEST_MESSAGE ? text.substring(0, LONGEST_MESSAGE) + "..." : text)
                    .orElse("the API server answered " + code);
        }
    }

    /** No answer came. The API server may or may not have carried out the call. */
    record Silence(String reason) implements Answer {}

    /** The request was never sent, so nothing has changed. */
    record NotSent(String reason) implements Answer {}

    /** The HTTP status; 0 without a reply. */
    default int code() {
        return 0;
    }

    /** The body of the reply; an empty object without a reply. */
    default KubeObject body() {
        return KubeObject.EMPTY;
    }

    default boolean successful() {
        return code() >= 200 && code() < 300;
    }

    default boolean forbidden() {
        return code() == HTTP_FORBIDDEN;
    }

    /**
     * True if this one object does not exist. False if the whole kind is unknown, for instance while its CRD is
     * being replaced: such a 404 names no object.
     */
    default boolean notFound() {
        return code() == HTTP_NOT_FOUND && body().at("details").text("name").isPresent();
    }

    /** True if the API server has returned the object, or has said that it does not exist. */
    default boolean conclusive() {
        return successful() || notFound();
    }

    default boolean alreadyExists() {
        return code() == HTTP_CONFLICT && body().hasText("reason", "AlreadyExists");
    }

    /** True if a precondition failed: the UID, the {@code resourceVersion}, or a field that another manager owns. */
    default boolean conflict() {
        return code() == HTTP_CONFLICT && !alreadyExists();
    }

    /** The API server's error text, or the reason why there is no answer. */
    default String words() {
        return switch (this) {
            case Reply reply -> reply.message();
            case Silence(String reason) -> reason;
            case NotSent(String reason) -> reason;
        };
    }

    /** The result of a write. Callers handle their special cases, such as "already exists", before they call this. */
    default ActionResult asResult() {
        return switch (this) {
            case Reply reply when reply.successful() -> new ActionResult.Applied();
            // The API server calls a range without free cluster IPs an internal error. It has stored nothing then.
            case Reply reply
            when reply.message().contains("failed to allocate a serviceIP: range is full") ->
                new ActionResult.Rejected(words());
            case Reply reply when reply.code() >= 500 -> new ActionResult.Unknown(words());
            case Silence _ -> new ActionResult.Unknown(words());
            case Reply _, NotSent _ -> new ActionResult.Rejected(words());
        };
    }
}

package com.gomomento.valkey.operator.kubernetes.http;

import com.gomomento.valkey.operator.core.port.ActionResult;

/** The outcome of one call to the API server. */
public sealed interface Answer {

    /** The API server answered, with success or with an error. */
    record Reply(int code, KubeObject body) implements Answer {

        private static final int CONFLICT = 409;
        private static final int NOT_FOUND = 404;
        private static final int GONE = 410;

        /** An error may quote a whole object, and it is remembered for each action that was refused. */
        private static final int LONGEST_MESSAGE = 2048;

        public boolean successful() {
            return code >= 200 && code < 300;
        }

        boolean created() {
            return code == 201;
        }

        /**
         * True if this one object does not exist. False if the whole kind is unknown, for instance while its CRD is
         * being replaced: such a 404 names no object.
         */
        public boolean notFound() {
            return code == NOT_FOUND && body.at("details").text("name").isPresent();
        }

        /** True if the API server no longer has the {@code resourceVersion} to watch from (410). */
        public boolean expired() {
            return code == GONE;
        }

        public boolean alreadyExists() {
            return code == CONFLICT && reason().equals("AlreadyExists");
        }

        /**
         * True if a precondition failed: the UID, the {@code resourceVersion}, or a field that another manager owns.
         */
        public boolean conflict() {
            return code == CONFLICT && !reason().equals("AlreadyExists");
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
            case Reply reply when reply.code() >= 500 -> new ActionResult.Unknown(words());
            case Silence _ -> new ActionResult.Unknown(words());
            case Reply _, NotSent _ -> new ActionResult.Rejected(words());
        };
    }
}

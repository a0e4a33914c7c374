package com.gomomento.valkey.operator.core.plan.backup;

import com.gomomento.valkey.operator.core.backup.JournalTime;
import com.gomomento.valkey.operator.core.backup.RestoreNames;
import com.gomomento.valkey.operator.core.backup.RestoreRequest;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the annotation that asks for a restore into the running cluster. Git and backup tools apply it again long afterwards, so it counts
 * only for one UID, only near its time, and only if that time is later than all before.
 */
final class RestoreAnnotation {
    private static final Pattern FORM = Pattern.compile(
            "(?:source/@newest|(?:source/)?(?:[a-z0-9][a-z0-9.-]{0,252}|@(\\S{1,40})))\\s+(\\S{1,64})\\s+(\\S{1,64})");
    static final Duration VALID_FOR = Duration.ofHours(1);
    private static final int SHOWN = 120;

    private RestoreAnnotation() {}

    static Optional<String> text(Situation situation) {
        return situation
                .metadata()
                .annotation(RestoreRequest.ANNOTATION)
                .map(String::strip)
                .filter(text -> !text.isEmpty());
    }

    /** Returns the status of a new request; empty if there is none. The user is advised of an annotation that does not count. */
    static Optional<RestoreRequest> accept(Optional<RestoreRequest> last, Situation situation, Draft draft) {
        Optional<String> written =
                text(situation).filter(text -> !last.map(RestoreRequest::text).equals(Optional.of(text)));
        if (written.isEmpty()) {
            return Optional.empty();
        }
        String text = written.get();
        Matcher parts = FORM.matcher(text);
        Optional<Instant> time = parts.matches() ? time(parts.group(3)) : Optional.empty();
        Optional<Instant> latest = last.flatMap(RestoreRequest::latest);
        String said = "annotation " + RestoreRequest.ANNOTATION + " is '"
                + text.substring(0, Math.min(SHOWN, text.length())) + "'";
        if (time.isEmpty()) {
            draft.advise(
                    said
                            + ", allowed are a backup's name, the cluster's UID and the present time, as kubectl valkey restore writes them");
        } else if (parts.group(1) != null && JournalTime.written(parts.group(1)).isEmpty()) {
            draft.advise(said + ", which has no time after the @; " + JournalTime.ALLOWED);
        } else if (!parts.group(2).equals(situation.metadata().uid())) {
            draft.advise(said + ", which has no effect, because this cluster has another UID; remove it");
        } else if (latest.filter(at -> !at.isBefore(time.get())).isPresent()) {
            draft.advise(said + ", which has no effect, because it is not later than the request of " + latest.get()
                    + "; remove it");
        } else {
            RestoreRequest.Attempt none =
                    new RestoreRequest.Attempt(draft.fill().attempts(), "", false);
            return Optional.of(begin(text, time.get(), latest, situation.now()).with(none, 0));
        }
        return Optional.empty();
    }

    private static RestoreRequest begin(String text, Instant time, Optional<Instant> latest, Instant now) {
        // A time far ahead would keep all later requests from counting.
        RestoreRequest request = new RestoreRequest(
                text,
                RestoreRequest.State.CHECKING,
                "checking " + RestoreNames.words(RestoreRequest.backupIn(text)),
                time.isAfter(now.plus(VALID_FOR)) ? latest : Optional.of(time),
                Optional.empty(),
                "",
                0);
        return Duration.between(time, now).abs().compareTo(VALID_FOR) <= 0
                ? request
                : RestoreRequestRule.failed(
                        request,
                        "the request has the time " + time + ", which is more than an hour from now; ask again");
    }

    private static Optional<Instant> time(String text) {
        try {
            return Optional.of(OffsetDateTime.parse(text).toInstant().truncatedTo(ChronoUnit.SECONDS));
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }
}

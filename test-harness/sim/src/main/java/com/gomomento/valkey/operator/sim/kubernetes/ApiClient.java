package com.gomomento.valkey.operator.sim.kubernetes;

import com.gomomento.valkey.operator.core.observe.PodView.Limits;
import com.gomomento.valkey.operator.core.plan.AdmissionRefusal;
import com.gomomento.valkey.operator.sim.Dice;
import com.gomomento.valkey.operator.sim.Life;
import com.gomomento.valkey.operator.sim.Timeline;
import com.gomomento.valkey.operator.sim.kubernetes.WriteListener.Verb;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * The connection of one operator to the API server. Every call takes time, during which the world goes on, and may
 * fail.
 */
final class ApiClient {

    /** The real adapter gives up a call after this time. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private static final Reply DENIED = new Reply.Forbidden("admission webhook denied the request");

    private final ApiServer api;
    private final Timeline timeline;
    private final Dice dice;
    private final ApiWeather weather;
    private final Life life;
    private final WriteListener writes;

    ApiClient(ApiServer api, Timeline timeline, Dice dice, ApiWeather weather, Life life, WriteListener writes) {
        this.api = api;
        this.timeline = timeline;
        this.dice = dice;
        this.weather = weather;
        this.life = life;
        this.writes = writes;
    }

    Timeline timeline() {
        return timeline;
    }

    Dice dice() {
        return dice;
    }

    Reply get(ObjectKey key) {
        return call(
                false,
                () -> api.get(key)
                        .<Reply>map(Reply.Found::new)
                        .orElseGet(() -> new Reply.NotFound(key + " not found")));
    }

    /** Returns all objects of a kind; empty if the call has failed. */
    Optional<List<Stored>> list(Kind kind) {
        List<Stored> objects = new ArrayList<>();
        Reply reply = call(false, () -> {
            objects.addAll(api.list(kind));
            return new Reply.NotFound("a list is no object");
        });
        return reply instanceof Reply.NotFound ? Optional.of(objects) : Optional.empty();
    }

    Reply create(ObjectKey key, String owner, Content content) {
        return create(key, Optional.of(owner), content);
    }

    Reply create(ObjectKey key, Optional<String> owner, Content content) {
        return call(true, () -> {
            Reply reply = api.create(key, owner, content);
            if (reply instanceof Reply.Found(Stored made)) {
                writes.wrote(Verb.CREATE, made, made);
            }
            return reply;
        });
    }

    Reply update(ObjectKey key, String uid, UnaryOperator<Content> how) {
        return write(key, () -> api.update(key, Optional.of(uid), OptionalLong.empty(), how));
    }

    Reply updateStatus(ObjectKey key, long version, UnaryOperator<Content> how) {
        return write(key, () -> api.updateStatus(key, OptionalLong.of(version), how));
    }

    Reply apply(ObjectKey key, String uid, Content content) {
        return write(key, () -> api.apply(key, uid, content));
    }

    Reply resize(ObjectKey key, long version, Limits limits) {
        // This subresource drops all that admission changes in other fields.
        return writeUntried(key, () -> api.resize(key, version, limits));
    }

    Reply writeClaim(ObjectKey key, Function<Claims, Reply> what) {
        return write(key, () -> weather.refusesClaims() ? DENIED : what.apply(api.claims));
    }

    /** Sends a write to a pod as a dry run first, as the real adapter does. Here, no time passes between the two. */
    Reply write(ObjectKey key, Supplier<Reply> what) {
        return writeUntried(
                key, () -> key.kind() == Kind.POD ? dryRun(key).orElseGet(() -> admitted(what.get())) : what.get());
    }

    private Optional<Reply> dryRun(ObjectKey key) {
        Admission admission = api.admission();
        return api.get(key)
                .filter(pod -> !admission.imageAfterWrite(pod).equals(admission.image(pod)))
                .map(pod -> new Reply.Invalid(AdmissionRefusal.of(key.name(), List.of(admission.image(pod)))));
    }

    private Reply admitted(Reply reply) {
        if (reply instanceof Reply.Found(Stored pod)) {
            api.admission().admitWrite(pod);
        }
        return reply;
    }

    private Reply writeUntried(ObjectKey key, Supplier<Reply> what) {
        return call(true, () -> {
            Optional<Stored> before = api.get(key);
            Reply reply = what.get();
            if (reply instanceof Reply.Found(Stored after)
                    && before.isPresent()
                    && after.version() != before.get().version()) {
                writes.wrote(Verb.UPDATE, before.get(), after);
            }
            return reply;
        });
    }

    Reply delete(ObjectKey key, String uid, int graceSeconds) {
        return delete(key, () -> api.delete(key, Optional.of(uid), graceSeconds));
    }

    /** Deletes an object only if it still has this version. */
    Reply deleteUnchanged(ObjectKey key, String uid, long version, int graceSeconds) {
        return delete(
                key,
                () -> api.get(key).filter(there -> there.version() != version).isPresent()
                        ? new Reply.Conflict(key + " has changed")
                        : api.delete(key, Optional.of(uid), graceSeconds));
    }

    private Reply delete(ObjectKey key, Supplier<Reply> how) {
        return call(true, () -> {
            Optional<Stored> before = api.get(key);
            Reply reply = how.get();
            if (before.isPresent()) {
                Stored old = before.get();
                if (reply instanceof Reply.Deleted) {
                    writes.wrote(Verb.DELETE, old, old);
                } else if (reply instanceof Reply.Found(Stored after) && after.version() != old.version()) {
                    writes.wrote(Verb.DELETE, old, after);
                }
            }
            return reply;
        });
    }

    private Reply call(boolean write, Supplier<Reply> what) {
        life.check();
        ApiWeather.Fate fate = weather.next(dice, write);
        if (fate == ApiWeather.Fate.NOT_SENT) {
            return new Reply.NotSent("connection refused");
        }
        pass(Duration.ofMillis(weather.latencyMillis(dice)));
        return switch (fate) {
            case LOST_BEFORE -> {
                pass(PATIENCE);
                yield new Reply.Silence("no answer within 10 s");
            }
            case ERROR_BEFORE -> new Reply.ServerError("etcdserver: leader changed");
            case REFUSED -> DENIED;
            case FINE -> {
                Reply reply = what.get();
                pass(Duration.ofMillis(weather.latencyMillis(dice)));
                yield reply;
            }
            case LOST_AFTER -> {
                Reply _ = what.get();
                pass(PATIENCE);
                yield new Reply.Silence("no answer within 10 s");
            }
            case ERROR_AFTER -> {
                Reply _ = what.get();
                pass(Duration.ofMillis(weather.latencyMillis(dice)));
                yield new Reply.ServerError("etcdserver: request timed out");
            }
            case NOT_SENT -> throw new IllegalStateException("returned above");
        };
    }

    private void pass(Duration time) {
        life.check();
        timeline.pass(time);
        life.check();
    }
}

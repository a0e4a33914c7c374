package com.gomomento.valkey.operator.core.plan.resources;

import com.gomomento.valkey.operator.core.model.Resources;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.observe.PodView.Limits;
import com.gomomento.valkey.operator.core.observe.PodView.Sizing;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.plan.ResizePod;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.note.SizeNote;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.server.PodLimits;
import com.gomomento.valkey.operator.core.plan.situation.FullSyncMemory;
import com.gomomento.valkey.operator.core.plan.situation.InPlaceResize;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.port.Journal;

/**
 * Keeps a running pod at its own size, a step in each plan. The pod gives back what it has borrowed for a full sync. If somebody else
 * takes CPU or memory away, the operator sets it back once, and after that accepts it. More than the spec says stays: a person may have
 * saved the server with it.
 */
record OwnSize(LiveMember member, PodView pod, Sizing sizing, PodLimits limits, Situation situation, Draft draft) {

    /** A resize that a webhook denies is given up after this many refusals in a row, which take about a minute. */
    private static final int DENIALS = 10;

    void keep() {
        if (FullSyncMemory.noted(pod) > 0) {
            restore(noted().own());
        } else if (!sizing.asked().equals(asMade())) {
            answerOthers();
        }
    }

    private Limits asMade() {
        return ServerConfig.limits(limits.made().cpu(), limits.made().memory());
    }

    private SizeNote noted() {
        return SizeNote.of(pod).orElseGet(() -> new SizeNote(asMade(), 0, false));
    }

    /** CPU goes back first and by itself, because Kubernetes refuses a whole resize if it can't lower the memory. */
    private void restore(Limits own) {
        Limits asked = sizing.asked();
        Limits cpuOnly = new Limits(own.cpuMillis(), asked.memoryBytes());
        boolean cpuFirst = asked.memoryBytes() > own.memoryBytes()
                && Math.max(asked.cpuMillis(), sizing.inForce().cpuMillis()) > own.cpuMillis()
                && !isRefused(cpuOnly);
        Limits next = cpuFirst ? cpuOnly : own;
        if (asked.equals(own) && sizing.settled()) {
            finish(0);
        } else if (isRefused(next)) {
            // Kubernetes 1.33 takes no memory back, and later ones none that the page cache fills.
            long memory = Math.max(asked.memoryBytes(), sizing.inForce().memoryBytes());
            finish(memory > own.memoryBytes() ? memory : 0);
        } else {
            MemberSize.resize(member, request(next), draft).ifPresent(draft::waitUntil);
        }
    }

    private boolean isRefused(Limits size) {
        ResizePod resize = request(size);
        return InPlaceResize.refusal(pod, resize.cpu(), resize.memory(), situation)
                        .isPresent()
                && !isWorthAnotherTry(resize);
    }

    /** True if a webhook has denied the resize only a few times. Giving up too soon would leave the borrowed memory with the pod for good. */
    private boolean isWorthAnotherTry(ResizePod resize) {
        Ledger.Refusal refusal = situation.ledger().refusals().get(resize.key());
        return refusal != null && refusal.times() < DENIALS && refusal.reason().contains("admission webhook");
    }

    /** Returns the resize request. An unchanged amount keeps the spelling that the user gave it. */
    private ResizePod request(Limits size) {
        Resources made = limits.made();
        return new ResizePod(
                pod,
                size.cpuMillis() == asMade().cpuMillis() ? made.cpu() : size.cpuMillis() + "m",
                size.memoryBytes() == asMade().memoryBytes() ? made.memory() : Long.toString(size.memoryBytes()));
    }

    private void finish(long keptBytes) {
        MemberSize.noteSize(pod, 0, new SizeNote(noted().own(), keptBytes, noted().setBack()), draft);
    }

    /** Undoes, once, a resize by somebody else that took resources away. A size set at admission is the namespace's policy, and stays. */
    private void answerOthers() {
        Limits asked = sizing.asked();
        Limits made = asMade();
        Limits own = noted().own();
        Limits least = new Limits(
                Math.max(asked.cpuMillis(), Math.min(made.cpuMillis(), own.cpuMillis())),
                Math.max(asked.memoryBytes(), Math.min(made.memoryBytes(), own.memoryBytes())));
        if (!least.equals(asked) && !pod.asCreated() && !noted().setBack()) {
            tell(Journal.Level.WARN, "pod was resized by somebody else, setting it back");
            MemberSize.noteSize(pod, least.memoryBytes(), new SizeNote(least, 0, true), draft);
        } else if (asked.cpuMillis() >= made.cpuMillis() && asked.memoryBytes() >= made.memoryBytes()) {
            tell(Journal.Level.DEBUG, "pod keeps more CPU or memory than its configuration says");
        }
    }

    private void tell(Journal.Level level, String message) {
        Limits asked = sizing.asked();
        draft.tellOnce(
                pod.name().value(),
                asked.toString(),
                level,
                "operator.controller",
                message,
                "pod",
                pod.name().value(),
                "cpu",
                asked.cpuMillis() + "m",
                "memory",
                Long.toString(asked.memoryBytes()));
    }
}

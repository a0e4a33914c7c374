package com.gomomento.valkey.operator.sim.check;

import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.volume.Start;
import com.gomomento.valkey.operator.sim.valkey.Server;

/** S2: no command of an operator takes slots away from the clients of a cluster. */
public final class Coverage extends Invariant {

    private SlotSet before = SlotSet.EMPTY;
    private boolean struck;
    private boolean revealsAGap;

    /** Checks the world that {@code truth} shows. */
    public Coverage(Truth truth) {
        super("S2 Coverage", truth);
    }

    @Override
    public void beforeCommand(ValkeyAction action, Server server) {
        struck = false;
        before = truth().roster()
                .find(server.id())
                .map(process -> truth().served(process.clusterUid()))
                .orElse(SlotSet.EMPTY);
        revealsAGap = revealsAGap(action, server);
    }

    /**
     * A frozen process serves no slots, nor does one that a fault cut off from the majority. The command is not to
     * blame.
     */
    @Override
    public void faultAhead() {
        struck = true;
    }

    /** A process that ends during a command takes its slots with it. The command is not to blame. */
    @Override
    public void ending(Roster.Instance instance) {
        struck = true;
    }

    @Override
    public void afterCommand(ValkeyAction action, Server server) {
        truth().roster().find(server.id()).ifPresent(process -> {
            // A move takes time, and a fault may hit other slots meanwhile. So check only the slots that move.
            if (action instanceof ValkeyAction.MoveSlots move) {
                before = before.and(move.slots());
            }
            SlotSet now = truth().served(process.clusterUid());
            check(
                    struck || revealsAGap || now.containsAll(before),
                    action.key() + " took slots " + before.minus(now) + " out of service");
        });
    }

    /** With {@code cluster-require-full-coverage}, a server must stop once it learns that it knows no live owner of some slot. */
    private boolean revealsAGap(ValkeyAction action, Server server) {
        if (!"yes".equals(server.directives().get("cluster-require-full-coverage"))) {
            return false;
        }
        return switch (action) {
            case ValkeyAction.Forget forget ->
                server.report()
                                .view()
                                .of(forget.forgotten())
                                .filter(line -> !before.containsAll(line.slots()))
                                .isPresent()
                        || forget.forgotten().equals(Start.PLACEHOLDER);
            // A move takes time, in which the servers may notice a primary that has died before.
            case ValkeyAction.MoveSlots _ -> !before.equals(SlotSet.ALL);
            default -> false;
        };
    }
}

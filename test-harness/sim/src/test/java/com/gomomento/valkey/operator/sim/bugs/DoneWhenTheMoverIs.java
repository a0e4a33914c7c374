package com.gomomento.valkey.operator.sim.bugs;

import com.gomomento.valkey.operator.core.backup.Fill;
import com.gomomento.valkey.operator.core.backup.MoverReport;
import com.gomomento.valkey.operator.core.plan.backup.FillRule;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.situation.Filling;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import java.util.Optional;

/** A restore is Completed when its pod has succeeded, whether the servers that it wrote to still live or not. */
final class DoneWhenTheMoverIs implements Rule.Repair {

    @Override
    public void apply(Situation situation, Draft draft) {
        new FillRule().apply(situation, draft);
        Filling.of(situation)
                .filter(fill -> situation
                        .cluster()
                        .kubernetes()
                        .backups()
                        .mover(fill.user())
                        .filter(mover -> mover.report().stage() == MoverReport.Stage.COMPLETED)
                        .isPresent())
                .ifPresent(fill -> draft.fill().publish(Optional.of(fill.in(Fill.State.COMPLETED, ""))));
    }
}

package com.gomomento.valkey.operator.harness.docs;

import com.gomomento.valkey.operator.harness.scenario.DisturbsOperator;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows docs/user/PRODUCTION.md, which starts a second operator. */
@ScenarioTest
@DisturbsOperator
class ProductionGuideIT {
    @Test
    void theGuideWorks(Scenario scenario, @TempDir Path folder) throws IOException, InterruptedException {
        new GuideRun(GuideRun.shipped(), scenario, folder).follow();
    }

    @Test
    void theGuideWorksForAShardedCluster(Scenario scenario, @TempDir Path folder)
            throws IOException, InterruptedException {
        new GuideRun(GuideRun.changed(GuideRun.SHARDED), scenario, folder).follow();
    }
}

package com.gomomento.valkey.operator.harness.scenario.upgrade;

import com.gomomento.valkey.operator.harness.scenario.DisturbsOperator;
import com.gomomento.valkey.operator.harness.scenario.Release;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Today's operator takes over the clusters, volumes and backups of commit 5df8ce65. */
@ScenarioTest
@DisturbsOperator
class FormatThreeIT {

    @Test
    void clustersVolumesAndBackupsOpenWhole(Scenario scenario, @TempDir Path folder)
            throws IOException, GeneralSecurityException {
        UpgradeFromRelease.check(Release.FORMAT_THREE, scenario, folder);
    }
}

package com.gomomento.valkey.operator.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.port.Journal;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** A training that gets stuck does not fail the image's build. It would only make each start slower. */
class TrainingTest {

    @Test
    void theTrainingCreatesAClusterAndReplacesItsPrimary() throws Exception {
        List<Journal.Entry> log = new CopyOnWriteArrayList<>();

        boolean healed = new Training(log::add).createAndHeal();

        assertThat(healed).as("%s", log).isTrue();
        assertThat(log).extracting(Journal.Entry::message).anyMatch(message -> message.contains("TAKEOVER"));
    }
}

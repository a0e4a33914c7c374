package com.gomomento.valkey.operator.mover.task;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.gomomento.valkey.operator.core.backup.MoverTask;
import com.gomomento.valkey.operator.core.model.SlotSet;
import org.junit.jupiter.api.Test;

class TaskTest {
    /** A restore without slots begins by flushing. */
    @Test
    void aRefillIsNeverTakenForARestore() {
        assertThat(Task.parse("{}").slots()).isEmpty();
        assertThat(Task.parse("{\"slots\": \"\"}").slots()).hasValue(SlotSet.EMPTY);
        assertThat(Task.parse("{\"slots\": \"0-99,200\"}").slots().orElseThrow().size())
                .isEqualTo(101);
        assertThatThrownBy(Task.parse("{\"slots\": \"0-16384\"}")::slots).isInstanceOf(Refusal.class);
        assertThatThrownBy(Task.parse("{\"slots\": 5}")::slots).isInstanceOf(Refusal.class);
    }

    @Test
    void unknownFieldsAreIgnoredAndMissingOnesNamed() {
        Task task = Task.parse("{\"action\": \"delete\", \"later\": [1], \"store\": {\"s3\": {}}}");
        assertThat(task.action()).isEqualTo(MoverTask.Action.DELETE);
        assertThatThrownBy(task::store).isInstanceOf(Refusal.class).hasMessageContaining("field bucket");
    }
}

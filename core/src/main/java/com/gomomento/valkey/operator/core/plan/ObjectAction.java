package com.gomomento.valkey.operator.core.plan;

import com.gomomento.valkey.operator.core.objects.Marks;
import com.gomomento.valkey.operator.core.objects.ObjectRef;
import java.util.Optional;

/** A write that is the same for objects of every kind. It applies only to the object with the UID that was seen. */
public sealed interface ObjectAction extends Action {

    /**
     * Change labels and annotations.
     *
     * @param what names the change for people, such as {@code the common labels and annotations}
     */
    record Mark(ObjectRef object, String what, Marks.Change change) implements ObjectAction {
        @Override
        public String key() {
            return "write " + what + " to " + object.words();
        }
    }

    /**
     * Make the cluster the owner of a leftover. Nothing is done if the leftover has changed since it was seen, or if the API server says
     * that the ValkeyCluster is gone or being deleted. That holds for {@link Delete}, too.
     */
    record Take(ObjectRef object) implements ObjectAction {
        @Override
        public String key() {
            return "become the owner of " + object.words();
        }
    }

    /** Delete a leftover, or a PodDisruptionBudget that the spec no longer asks for. A pod gets its usual time to end. */
    record Delete(ObjectRef object) implements ObjectAction {
        @Override
        public String key() {
            return "delete the leftover " + object.words();
        }
    }

    /**
     * Write into the status what the cluster takes over from an earlier one, in one write.
     *
     * @param served if true, set {@code formedAt} and the state Updating, and remove the conditions
     * @param shards for {@code status.autoscaling}
     */
    record Resume(boolean served, Optional<Integer> shards) implements ObjectAction {
        @Override
        public String key() {
            return "write the status of the earlier cluster";
        }
    }
}

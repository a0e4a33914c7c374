package com.gomomento.valkey.operator.core.plan;

import com.gomomento.valkey.operator.core.observe.ClientObject;
import com.gomomento.valkey.operator.core.observe.ClientObjects;
import java.util.Optional;

/** A write to an object by which clients find the cluster. */
public sealed interface ClientAction extends Action {
    /** Returns the object that is written. */
    ClientObject object();

    /**
     * Create an object, or change it if it is unchanged since it was seen. So an operator with a stale cache never leads clients back to an
     * earlier primary. If the object is not as it was seen, the result is {@code AlreadyDone}, and the next observation shows it.
     *
     * @param object the desired object
     * @param version {@code metadata.resourceVersion} as it was seen; empty if it did not exist
     */
    record Write(ClientObject object, Optional<String> version) implements ClientAction {
        /** Takes the version from the object of the same name in {@code seen}. */
        public Write(ClientObject object, ClientObjects seen) {
            this(object, seen.like(object).map(ClientObjects.Seen::version));
        }

        @Override
        public String key() {
            return "write the " + object.suffix() + " " + object.kind();
        }
    }

    /** Delete an object, if it still has this UID. */
    record Delete(ClientObject object, String uid) implements ClientAction {
        @Override
        public String key() {
            return "delete the " + object.suffix() + " " + object.kind();
        }
    }
}

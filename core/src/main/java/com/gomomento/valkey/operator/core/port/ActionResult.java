package com.gomomento.valkey.operator.core.port;

import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.plan.MoveHarm;
import java.util.Optional;
import java.util.SortedMap;

/** The result of one action. */
public sealed interface ActionResult {

    /** True for {@link Applied} and {@link Unknown}. A caller must reckon with the action's effect in both cases. */
    default boolean perhapsApplied() {
        return this instanceof Applied || this instanceof Unknown;
    }

    /** The action was done now. */
    record Applied() implements ActionResult {}

    /**
     * The action was done now, but later observations can't show its effect.
     *
     * @param words the answers of the other side, by name
     */
    record Told(SortedMap<String, String> words) implements ActionResult {
        /** Copies the map. */
        public Told {
            words = Check.sortedCopy(words);
        }
    }

    /** Nothing had to be done, because the operator or somebody else had done it before. */
    record AlreadyDone() implements ActionResult {}

    /**
     * The action was refused and changed nothing: a guard no longer held, or the server or Kubernetes said no.
     *
     * @param reason the explanation, without any credential
     */
    record Rejected(String reason) implements ActionResult {
        /** Refuses a blank reason. */
        public Rejected {
            Check.notBlank("reason", reason);
        }
    }

    /**
     * No answer came, so the action may or may not have been done. Observe again to find out.
     *
     * @param reason what happened, without any credential
     * @param harm what a move of slots has done to clients before it broke off
     */
    record Unknown(String reason, Optional<MoveHarm> harm) implements ActionResult {
        /** Refuses a blank reason. */
        public Unknown {
            Check.notBlank("reason", reason);
        }

        /** Creates the result of an action that is not known to have done harm. */
        public Unknown(String reason) {
            this(reason, Optional.empty());
        }

        /** Creates the result of a move that has harmed clients. */
        public Unknown(MoveHarm harm) {
            this(harm.sentence(), Optional.of(harm));
        }
    }
}

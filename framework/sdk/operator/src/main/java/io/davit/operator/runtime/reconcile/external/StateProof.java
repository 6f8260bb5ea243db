package io.davit.operator.runtime.reconcile.external;

import io.davit.operator.cache.Key;
import io.davit.operator.runtime.state.StateCondition;
import io.davit.operator.runtime.state.StateStore;
import io.davit.operator.runtime.status.StatusReader;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Optional;
import java.util.OptionalLong;

/** Reads and computes the {@link StateCondition} of an operator's resources. */
record StateProof(StateCondition condition, StateRules rules, StatusReader statusReader) {

    OptionalLong provenMilestone(HasMetadata resource) {
        return condition.provenMilestone(Key.of(resource), statusReader.storedConditions(resource));
    }

    /** Returns nothing if the stored condition, or its absence, is to be kept. */
    Optional<Condition> compute(HasMetadata resource, StateStore store) {
        long milestone = store.storedMilestone();
        return store.isKnown()
                        && rules.needsProof(store.currentState())
                        && milestone > provenMilestone(resource).orElse(-1)
                ? Optional.of(condition.of(Key.of(resource), milestone))
                : Optional.empty();
    }
}

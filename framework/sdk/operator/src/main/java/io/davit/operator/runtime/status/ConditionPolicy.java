package io.davit.operator.runtime.status;

import io.davit.operator.runtime.api.StatusManagers;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import java.util.Set;

/** How a {@link StatusWriter} treats the conditions that other releases and other operators have written. */
public interface ConditionPolicy {

    ConditionPolicy NONE = new ConditionPolicy() {};

    /** Returns the types of the stored conditions that are kept although they are not reported. */
    default Set<String> retainedTypes(List<Condition> stored, StatusManagers managers) {
        return Set.of();
    }

    /** Returns false if the status has only what the operator's methods report; see {@link StatusContract}. */
    default boolean writesStandardConditions() {
        return true;
    }

    /** Returns whether a field manager is neither the operator, nor an implementation that it replaces. */
    default boolean isForeign(String manager) {
        return false;
    }

    /** Returns whether {@link SharedReadiness} applies. */
    default boolean sharesReadiness(StatusManagers managers) {
        return false;
    }
}

package io.davit.registry.admission.podsecurity;

import io.davit.model.error.Cause;
import java.util.List;

/** The effect of changing a namespace's Pod Security labels. */
public sealed interface LabelChange {

    /** No action is needed. */
    record NoAction() implements LabelChange {}

    /** The labels are invalid. */
    record Invalid(List<Cause> causes) implements LabelChange {}

    /** Existing pods may violate the new enforce level. */
    record EnforcementTightened(LevelVersion enforce) implements LabelChange {}

    /** Evaluates the labels of a new namespace. */
    static LabelChange of(NamespacePolicy policy) {
        return policy.errors().isEmpty() ? new NoAction() : new Invalid(policy.errors());
    }

    /** Evaluates a label update. Errors that the old labels already had are tolerated. */
    static LabelChange of(NamespacePolicy policy, NamespacePolicy old) {
        if (!policy.errors().isEmpty() && !policy.errors().equals(old.errors())) {
            return new Invalid(policy.errors());
        }
        LevelVersion enforce = policy.enforceLevel();
        boolean relaxed = enforce.version().equals(old.enforceLevel().version())
                && !enforce.level().isStricterThan(old.enforceLevel().level());
        return relaxed || enforce.isPrivileged() ? new NoAction() : new EnforcementTightened(enforce);
    }
}

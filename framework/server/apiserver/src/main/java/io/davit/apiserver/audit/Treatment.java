package io.davit.apiserver.audit;

import java.util.Set;

/** The result of evaluating the audit policy for a request. */
record Treatment(Level level, Set<Stage> omitted, boolean withoutManagedFields) {

    static final Treatment NOTHING = new Treatment(Level.NONE, Set.of(), false);

    Treatment {
        omitted = Set.copyOf(omitted);
    }
}

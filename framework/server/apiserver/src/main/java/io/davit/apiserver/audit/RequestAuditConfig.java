package io.davit.apiserver.audit;

import java.util.Set;

/** The result of evaluating the audit policy for a request. */
record RequestAuditConfig(AuditLevel level, Set<AuditStage> omitStages, boolean omitManagedFields) {

    static final RequestAuditConfig NONE = new RequestAuditConfig(AuditLevel.NONE, Set.of(), false);

    RequestAuditConfig {
        omitStages = Set.copyOf(omitStages);
    }
}

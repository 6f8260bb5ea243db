package io.davit.apiserver.audit;

import java.util.Set;

/** The result of evaluating the audit policy for a request. */
record RequestAuditConfig(AuditLevel level, Set<AuditStage> omitted, boolean withoutManagedFields) {

    static final RequestAuditConfig NONE = new RequestAuditConfig(AuditLevel.NONE, Set.of(), false);

    RequestAuditConfig {
        omitted = Set.copyOf(omitted);
    }
}

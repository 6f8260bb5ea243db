package io.davit.apiserver.audit;

import io.davit.apiserver.request.RequestInfo;
import io.davit.registry.request.Caller;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An audit policy. The first matching rule applies; a request that matches no rule is not audited.
 *
 * @see <a href="https://kubernetes.io/docs/tasks/debug/debug-cluster/audit/#audit-policy">Audit policy</a>
 */
public final class AuditPolicy {

    private final List<AuditRule> rules;

    AuditPolicy(List<AuditRule> rules) {
        this.rules = List.copyOf(rules);
    }

    /**
     * Reads a policy in YAML or JSON.
     *
     * @throws AuditException listing all errors
     */
    public static AuditPolicy parse(String yaml) {
        return PolicyReader.read(yaml);
    }

    /**
     * @param user null for an unauthenticated request
     */
    RequestAuditConfig evaluate(@Nullable Caller user, RequestInfo request) {
        for (AuditRule rule : rules) {
            if (rule.matches(user, request)) {
                return rule.auditConfig();
            }
        }
        return RequestAuditConfig.NONE;
    }
}

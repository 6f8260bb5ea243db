package io.davit.apiserver.audit;

import io.davit.apiserver.request.RequestInfo;
import io.davit.registry.request.Caller;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Says what is written down of which request: the first rule that matches decides, and without one nothing is.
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
     * @throws AuditException with everything that is wrong with it
     */
    public static AuditPolicy parse(String text) {
        return PolicyReader.read(text);
    }

    /** @param user null for one whom nobody knows */
    Treatment of(@Nullable Caller user, RequestInfo request) {
        for (AuditRule rule : rules) {
            if (rule.matches(user, request)) {
                return rule.treatment();
            }
        }
        return Treatment.NOTHING;
    }
}

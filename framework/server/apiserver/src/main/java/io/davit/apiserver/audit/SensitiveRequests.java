package io.davit.apiserver.audit;

import io.davit.apiserver.request.RequestInfo;
import io.davit.model.GroupResource;
import java.util.Set;

/**
 * Identifies requests whose bodies contain secrets. Their bodies are never included in audit events.
 *
 * <p>Unlike in kube-apiserver, this holds whatever the audit policy says, because a rule for Secrets is easy to forget.
 */
final class SensitiveRequests {

    private static final GroupResource SERVICE_ACCOUNTS_RESOURCE = new GroupResource("", "serviceaccounts");
    private static final Set<GroupResource> SENSITIVE_RESOURCES =
            Set.of(new GroupResource("", "secrets"), new GroupResource("authentication.k8s.io", "tokenreviews"));

    private SensitiveRequests() {}

    /** Caps the audit level at {@code Metadata} for requests whose bodies contain secrets. */
    static RequestAuditConfig capAuditLevel(RequestAuditConfig config, RequestInfo request) {
        return config.level().includes(AuditLevel.REQUEST) && isSensitive(request)
                ? new RequestAuditConfig(AuditLevel.METADATA, config.omitStages(), config.omitManagedFields())
                : config;
    }

    private static boolean isSensitive(RequestInfo request) {
        GroupResource resource = new GroupResource(request.group(), request.resource());
        return SENSITIVE_RESOURCES.contains(resource)
                || resource.equals(SERVICE_ACCOUNTS_RESOURCE)
                        && request.subresource().equals("token");
    }
}

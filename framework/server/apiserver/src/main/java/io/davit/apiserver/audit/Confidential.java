package io.davit.apiserver.audit;

import io.davit.apiserver.request.RequestInfo;
import io.davit.model.GroupResource;
import java.util.Set;

/** Requests whose bodies hold secrets. They are named in events, and never shown. */
final class Confidential {

    private static final GroupResource ACCOUNTS = new GroupResource("", "serviceaccounts");
    private static final Set<GroupResource> RESOURCES =
            Set.of(new GroupResource("", "secrets"), new GroupResource("authentication.k8s.io", "tokenreviews"));

    private Confidential() {}

    /** What the policy says, but at most {@code Metadata} where bodies hold secrets. */
    static Treatment limit(Treatment wanted, RequestInfo request) {
        return wanted.level().includes(Level.REQUEST) && isConfidential(request)
                ? new Treatment(Level.METADATA, wanted.omitted(), wanted.withoutManagedFields())
                : wanted;
    }

    private static boolean isConfidential(RequestInfo request) {
        GroupResource resource = new GroupResource(request.group(), request.resource());
        return RESOURCES.contains(resource)
                || resource.equals(ACCOUNTS) && request.subresource().equals("token");
    }
}

package io.davit.admission.verdict;

import io.davit.model.GroupResource;
import io.davit.policy.ExemptResources;
import io.davit.policy.PolicyRequest;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The requests that are checked at all, whatever a policy matches. The webhook configurations are derived from it, and
 * scans, checks and replays consult it, so that they report only what admission would reject.
 */
public record AdmissionScope(
        Set<String> excludedNamespaces,
        Set<GroupResource> exemptResources,
        List<String> exemptUsers,
        List<String> exemptGroups) {

    public static final List<String> SYSTEM_NAMESPACES = List.of("kube-system", "kube-node-lease");

    /** The scope of the policies that an API server evaluates itself. */
    public static final AdmissionScope API_SERVER =
            new AdmissionScope(Set.of(), ExemptResources.all(), List.of(), List.of());

    /** The scope of the webhook service, without the namespaces that an installation excludes. */
    public static final AdmissionScope DEFAULT = excluding(SYSTEM_NAMESPACES);

    /**
     * Returns a scope of the webhook service. Nodes and the control plane must start regardless of policies. Controllers use
     * service accounts, so their pods are checked.
     */
    public static AdmissionScope excluding(Collection<String> namespaces) {
        Set<GroupResource> resources = Stream.concat(
                        ExemptResources.all().stream(),
                        Stream.of(
                                new GroupResource("admissionregistration.k8s.io", "mutatingwebhookconfigurations"),
                                new GroupResource("admissionregistration.k8s.io", "validatingwebhookconfigurations"),
                                new GroupResource("coordination.k8s.io", "leases"),
                                new GroupResource("davit.io", "mutatingpolicies"),
                                new GroupResource("davit.io", "validatingpolicies")))
                .collect(Collectors.toUnmodifiableSet());
        return new AdmissionScope(
                Set.copyOf(namespaces),
                resources,
                List.of(SystemObjects.API_SERVER_USER, "system:kube-scheduler"),
                List.of(SystemObjects.NODES_GROUP));
    }

    public boolean includes(GroupResource resource) {
        return !exemptResources.contains(resource);
    }

    public boolean includes(PolicyRequest request) {
        return includes(request.requestVersion().resource().groupResource())
                && (request.namespace().isEmpty() || !excludedNamespaces.contains(request.namespace()))
                && !exemptUsers.contains(request.userInfo().path("username").asString(""))
                && request.userInfo()
                        .path("groups")
                        .valueStream()
                        .noneMatch(group -> exemptGroups.contains(group.asString("")));
    }
}

package io.davit.builtin;

import static java.util.Comparator.comparing;

import io.davit.builtin.admission.AdmissionKinds;
import io.davit.builtin.apiextensions.CrdKinds;
import io.davit.builtin.apiservices.ApiServiceKinds;
import io.davit.builtin.autoscaling.AutoscalingKinds;
import io.davit.builtin.batch.BatchKinds;
import io.davit.builtin.certificates.CertificateKinds;
import io.davit.builtin.components.ComponentKinds;
import io.davit.builtin.config.ConfigKinds;
import io.davit.builtin.coordination.CoordinationKinds;
import io.davit.builtin.devices.DeviceKinds;
import io.davit.builtin.discovery.DiscoveryKinds;
import io.davit.builtin.events.EventKinds;
import io.davit.builtin.flowcontrol.FlowControlKinds;
import io.davit.builtin.kind.BuiltInKind;
import io.davit.builtin.limits.LimitKinds;
import io.davit.builtin.namespaces.NamespaceKinds;
import io.davit.builtin.networking.NetworkingKinds;
import io.davit.builtin.nodes.NodeKinds;
import io.davit.builtin.pods.PodKinds;
import io.davit.builtin.policy.PolicyKinds;
import io.davit.builtin.rbac.RbacKinds;
import io.davit.builtin.reviews.ReviewKinds;
import io.davit.builtin.revisions.RevisionKinds;
import io.davit.builtin.services.ServiceKinds;
import io.davit.builtin.storage.StorageKinds;
import io.davit.builtin.workloads.WorkloadKinds;
import io.davit.kinds.ResourceDefinition;
import io.davit.model.GroupVersionResource;
import io.davit.model.VersionPriority;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The immutable catalog of all built-in kinds. */
public final class BuiltInKinds {

    /** The API groups in discovery order. Unlisted groups come after them. */
    private static final List<String> GROUP_DISCOVERY_ORDER = List.of(
            "",
            "apiregistration.k8s.io",
            "apps",
            "events.k8s.io",
            "authentication.k8s.io",
            "authorization.k8s.io",
            "autoscaling",
            "batch",
            "certificates.k8s.io",
            "networking.k8s.io",
            "policy",
            "rbac.authorization.k8s.io",
            "storage.k8s.io",
            "admissionregistration.k8s.io",
            "apiextensions.k8s.io",
            "scheduling.k8s.io",
            "coordination.k8s.io",
            "node.k8s.io",
            "discovery.k8s.io",
            "resource.k8s.io",
            "flowcontrol.apiserver.k8s.io");

    private final List<BuiltInKind> kinds;
    private final Map<GroupVersionResource, BuiltInKind> kindsByResource = new HashMap<>();

    private BuiltInKinds(List<BuiltInKind> kinds) {
        this.kinds = kinds;
        kinds.forEach(kind -> kindsByResource.put(kind.definition().resource(), kind));
    }

    /** Collects the kinds that the {@code …Kinds} classes declare. */
    public static BuiltInKinds load() {
        return new BuiltInKinds(Stream.of(
                        AdmissionKinds.all(),
                        ApiServiceKinds.all(),
                        AutoscalingKinds.all(),
                        BatchKinds.all(),
                        CertificateKinds.all(),
                        ComponentKinds.all(),
                        ConfigKinds.all(),
                        CoordinationKinds.all(),
                        CrdKinds.all(),
                        DeviceKinds.all(),
                        DiscoveryKinds.all(),
                        EventKinds.all(),
                        FlowControlKinds.all(),
                        LimitKinds.all(),
                        NamespaceKinds.all(),
                        NetworkingKinds.all(),
                        NodeKinds.all(),
                        PodKinds.all(),
                        PolicyKinds.all(),
                        RbacKinds.all(),
                        ReviewKinds.all(),
                        RevisionKinds.all(),
                        ServiceKinds.all(),
                        StorageKinds.all(),
                        WorkloadKinds.all())
                .flatMap(Collection::stream)
                .sorted(comparing(BuiltInKinds::groupOrder)
                        .thenComparing(kind -> kind.definition().groupVersion().version(), VersionPriority.BEST_FIRST)
                        .thenComparing(kind -> kind.definition().plural()))
                .toList());
    }

    private static int groupOrder(BuiltInKind kind) {
        int index =
                GROUP_DISCOVERY_ORDER.indexOf(kind.definition().groupVersion().group());
        return index < 0 ? GROUP_DISCOVERY_ORDER.size() : index;
    }

    /** Returns all kinds, with groups in discovery order and each group's preferred version first. */
    public List<BuiltInKind> all() {
        return kinds;
    }

    /** Returns the resource definitions of all kinds, in the order of {@link #kinds}. */
    public List<ResourceDefinition> resources() {
        return kinds.stream().map(BuiltInKind::definition).toList();
    }

    public @Nullable BuiltInKind findKind(GroupVersionResource resource) {
        return kindsByResource.get(resource);
    }

    public @Nullable ResourceDefinition findResourceDefinition(GroupVersionResource resource) {
        BuiltInKind kind = findKind(resource);
        return kind == null ? null : kind.definition();
    }
}

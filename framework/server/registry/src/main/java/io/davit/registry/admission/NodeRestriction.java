package io.davit.registry.admission;

import io.davit.model.GroupResource;
import io.davit.model.GroupVersionResource;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Limits a node to modifying its own Node and the pods that are bound to it, regardless of its roles.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/reference/access-authn-authz/admission-controllers/#noderestriction">NodeRestriction</a>
 */
public final class NodeRestriction implements AdmissionPlugin {

    private static final String MIRROR_ANNOTATION = "kubernetes.io/config.mirror";
    private static final String NODE_LEASE_NAMESPACE = "kube-node-lease";
    private static final GroupVersionResource PODS_RESOURCE = new GroupVersionResource("", "v1", "pods");

    /** The Kubernetes labels that a node may set on itself. */
    private static final Set<String> KUBELET_LABELS = Set.of(
            "kubernetes.io/hostname",
            "kubernetes.io/os",
            "kubernetes.io/arch",
            "beta.kubernetes.io/os",
            "beta.kubernetes.io/arch",
            "beta.kubernetes.io/instance-type",
            "failure-domain.beta.kubernetes.io/region",
            "failure-domain.beta.kubernetes.io/zone",
            "topology.kubernetes.io/region",
            "topology.kubernetes.io/zone",
            "node.kubernetes.io/instance-type");

    /** The label prefixes that a node may set on itself. */
    private static final List<String> KUBELET_LABEL_PREFIXES = List.of("kubelet.kubernetes.io", "node.kubernetes.io");

    private final AdmissionLister admissionLister;

    public NodeRestriction(AdmissionLister admissionLister) {
        this.admissionLister = admissionLister;
    }

    @Override
    public String name() {
        return "NodeRestriction";
    }

    @Override
    public void admit(Attributes attributes) {
        String node = attributes.caller().node();
        if (node.isEmpty()) {
            return;
        }
        GroupResource resource = attributes.target().groupResource();
        switch (resource.group() + "/" + resource.resource()) {
            case "/pods" -> admitPod(attributes, node);
            case "/nodes" -> admitNode(attributes, node);
            case "/persistentvolumeclaims" -> {
                if (!attributes.target().subresource().equals("status")) {
                    throw attributes.forbidden("may only update PVC status");
                }
            }
            case "coordination.k8s.io/leases" -> admitLease(attributes, node);
            case "storage.k8s.io/csinodes" -> {
                if (!objectName(attributes).equals(node)) {
                    throw attributes.forbidden("can only access CSINode with the same name as the requesting node");
                }
            }
            default -> {
                // Other resources are left to authorization.
            }
        }
    }

    private void admitPod(Attributes attributes, String node) {
        switch (attributes.target().subresource()) {
            case "" -> {
                if (attributes.operation() == Operation.CREATE) {
                    admitPodCreate(attributes, node);
                } else if (attributes.operation() != Operation.DELETE) {
                    throw attributes.forbidden(
                            "unexpected operation \"%s\", node \"%s\" can only create and delete mirror pods"
                                    .formatted(attributes.operation(), node));
                } else if (!isBoundTo(node, attributes.old())) {
                    throw attributes.forbidden(
                            "node \"%s\" can only delete pods with spec.nodeName set to itself".formatted(node));
                }
            }
            case "status" -> {
                if (!isBoundTo(node, attributes.old())) {
                    throw attributes.forbidden(
                            "node \"%s\" can only update pod status for pods with spec.nodeName set to itself"
                                    .formatted(node));
                }
                if (!changedLabels(attributes).isEmpty()) {
                    throw attributes.forbidden("node \"%s\" cannot update labels through pod status".formatted(node));
                }
            }
            case "eviction" -> {
                if (!isBoundTo(node, admissionLister.find(PODS_RESOURCE, attributes.namespace(), attributes.name()))) {
                    throw attributes.forbidden(
                            "node %s can only evict pods with spec.nodeName set to itself".formatted(node));
                }
            }
            default ->
                throw attributes.forbidden("unexpected pod subresource \"%s\", only 'status' and 'eviction' are allowed"
                        .formatted(attributes.target().subresource()));
        }
    }

    private static void admitPodCreate(Attributes attributes, String node) {
        JsonNode pod = orMissing(attributes.object());
        if (!pod.path("metadata").path("annotations").has(MIRROR_ANNOTATION)) {
            throw attributes.forbidden("pod does not have \"%s\" annotation, node \"%s\" can only create mirror pods"
                    .formatted(MIRROR_ANNOTATION, node));
        }
        if (!isBoundTo(node, attributes.object())) {
            throw attributes.forbidden(
                    "node \"%s\" can only create pods with spec.nodeName set to itself".formatted(node));
        }
    }

    private static boolean isBoundTo(String node, @Nullable ObjectNode pod) {
        return orMissing(pod).path("spec").path("nodeName").asString("").equals(node);
    }

    private static void admitNode(Attributes attributes, String node) {
        String objectName = objectName(attributes);
        if (!objectName.equals(node)) {
            throw attributes.forbidden("node \"%s\" is not allowed to modify node \"%s\"".formatted(node, objectName));
        }
        if (attributes.object() == null) {
            return;
        }
        Set<String> forbidden = changedLabels(attributes);
        forbidden.removeIf(NodeRestriction::isAllowedLabel);
        if (!forbidden.isEmpty()) {
            throw attributes.forbidden("node \"%s\" is not allowed to %s labels: %s"
                    .formatted(
                            node,
                            attributes.operation() == Operation.CREATE ? "set the following" : "modify",
                            String.join(", ", forbidden)));
        }
        boolean sameTaints = taintsOf(attributes.object()).equals(taintsOf(attributes.old()));
        if (attributes.operation() == Operation.UPDATE && !sameTaints) {
            throw attributes.forbidden("node \"%s\" is not allowed to modify taints".formatted(node));
        }
    }

    private static Set<String> changedLabels(Attributes attributes) {
        JsonNode after = labelsOf(attributes.object());
        JsonNode before = labelsOf(attributes.old());
        Set<String> changed = new TreeSet<>();
        after.propertyNames().forEach(changed::add);
        before.propertyNames().forEach(changed::add);
        changed.removeIf(label -> after.path(label).equals(before.path(label)));
        return changed;
    }

    /** Labels outside the Kubernetes domains are unrestricted. */
    private static boolean isAllowedLabel(String label) {
        int slash = label.indexOf('/');
        String domain = slash < 0 ? "" : label.substring(0, slash);
        return KUBELET_LABELS.contains(label)
                || KUBELET_LABEL_PREFIXES.stream()
                        .anyMatch(allowedDomain -> domain.equals(allowedDomain) || domain.endsWith("." + allowedDomain))
                || !List.of("kubernetes.io", "k8s.io").stream()
                        .anyMatch(reservedDomain ->
                                domain.equals(reservedDomain) || domain.endsWith("." + reservedDomain));
    }

    private static void admitLease(Attributes attributes, String node) {
        if (!attributes.namespace().equals(NODE_LEASE_NAMESPACE)) {
            throw attributes.forbidden(
                    "can only access leases in the \"%s\" system namespace".formatted(NODE_LEASE_NAMESPACE));
        }
        if (!objectName(attributes).equals(node)) {
            throw attributes.forbidden("can only access node lease with the same name as the requesting node");
        }
    }

    private static String objectName(Attributes attributes) {
        return attributes.name().isEmpty()
                ? orMissing(attributes.object()).path("metadata").path("name").asString("")
                : attributes.name();
    }

    private static JsonNode labelsOf(@Nullable ObjectNode object) {
        return orMissing(object).path("metadata").path("labels");
    }

    private static List<JsonNode> taintsOf(@Nullable ObjectNode node) {
        return orMissing(node).path("spec").path("taints").valueStream().toList();
    }

    private static JsonNode orMissing(@Nullable ObjectNode object) {
        return Objects.requireNonNullElse(object, MissingNode.getInstance());
    }
}

package io.davit.registry.admission;

import io.davit.model.GroupVersionResource;
import io.davit.model.meta.Meta;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Copies a node's topology labels to pods when they are bound to it.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/reference/access-authn-authz/admission-controllers/#podtopologylabels">PodTopologyLabels</a>
 */
public final class PodTopologyLabels implements AdmissionPlugin {

    private static final GroupVersionResource NODES_RESOURCE = new GroupVersionResource("", "v1", "nodes");
    private static final List<String> TOPOLOGY_LABELS =
            List.of("topology.kubernetes.io/region", "topology.kubernetes.io/zone");

    private final AdmissionLister admissionLister;

    public PodTopologyLabels(AdmissionLister admissionLister) {
        this.admissionLister = admissionLister;
    }

    @Override
    public String name() {
        return "PodTopologyLabels";
    }

    @Override
    public void admit(Attributes attributes) {
        ObjectNode object = attributes.object();
        if (object == null || attributes.operation() != Operation.CREATE) {
            return;
        }
        String node = nodeName(attributes, object);
        @Nullable
        Map<String, String> existing = node.isEmpty() ? null : admissionLister.findLabels(NODES_RESOURCE, node);
        if (existing == null) {
            return;
        }
        for (String label : TOPOLOGY_LABELS) {
            String value = existing.get(label);
            if (value != null) {
                Meta.of(object).label(label, value);
            }
        }
    }

    /** Returns the node of a new pod or a Binding; empty for any other request. */
    private static String nodeName(Attributes attributes, ObjectNode object) {
        if (attributes.matchesResource("", "pods")) {
            return object.path("spec").path("nodeName").asString("");
        }
        return attributes.kind().kind().equals("Binding")
                ? object.path("target").path("name").asString("")
                : "";
    }
}

package io.davit.registry.admission;

import io.davit.model.GroupVersionResource;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Applies the node selector in a namespace's {@code scheduler.alpha.kubernetes.io/node-selector} annotation to its
 * pods. Disabled by default.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/reference/access-authn-authz/admission-controllers/#podnodeselector">PodNodeSelector</a>
 */
public final class PodNodeSelector implements AdmissionPlugin {

    private static final GroupVersionResource NAMESPACES_RESOURCE = new GroupVersionResource("", "v1", "namespaces");
    private static final String NODE_SELECTOR_ANNOTATION = "scheduler.alpha.kubernetes.io/node-selector";
    private static final String NODE_SELECTOR_FIELD = "nodeSelector";

    private final AdmissionLister admissionLister;
    private final Settings settings;

    /**
     * The plugin's cluster-wide configuration.
     *
     * @param usual the default node selector for namespaces without the annotation
     * @param allowed the labels that pods may select, by namespace; a namespace without any is unrestricted
     */
    public record Settings(Map<String, String> usual, Map<String, Map<String, String>> allowed) {

        public static final Settings NONE = new Settings(Map.of(), Map.of());

        public Settings {
            usual = Map.copyOf(usual);
            allowed = Map.copyOf(allowed);
        }
    }

    public PodNodeSelector(AdmissionLister admissionLister, Settings settings) {
        this.admissionLister = admissionLister;
        this.settings = settings;
    }

    @Override
    public String name() {
        return "PodNodeSelector";
    }

    @Override
    public boolean isOnByDefault() {
        return false;
    }

    /** Merges the namespace's node selector into the pod's. */
    @Override
    public void admit(Attributes attributes) {
        ObjectNode pod = podBeingCreated(attributes);
        if (pod == null || !(pod.get("spec") instanceof ObjectNode spec)) {
            return;
        }
        Map<String, String> merged = new TreeMap<>(namespaceSelector(attributes));
        podSelector(spec).forEach((label, value) -> {
            String before = merged.put(label, value);
            if (before != null && !before.equals(value)) {
                throw attributes.forbidden("pod node label selector conflicts with its namespace node label selector");
            }
        });
        if (!merged.isEmpty()) {
            ObjectNode selector = Json.object();
            merged.forEach(selector::put);
            spec.set(NODE_SELECTOR_FIELD, selector);
        }
    }

    @Override
    public void validate(Attributes attributes) {
        ObjectNode pod = podBeingCreated(attributes);
        Map<String, String> allowed =
                settings.allowed().getOrDefault(attributes.target().namespace(), Map.of());
        if (pod != null
                && !allowed.isEmpty()
                && !allowed.entrySet().containsAll(podSelector(pod.path("spec")).entrySet())) {
            throw attributes.forbidden("pod node label selector labels conflict with its namespace whitelist");
        }
    }

    private static @Nullable ObjectNode podBeingCreated(Attributes attributes) {
        return attributes.operation() == Operation.CREATE && attributes.matchesResource("", "pods")
                ? attributes.object()
                : null;
    }

    private static Map<String, String> podSelector(JsonNode spec) {
        Map<String, String> labels = new TreeMap<>();
        spec.path(NODE_SELECTOR_FIELD)
                .properties()
                .forEach(each -> labels.put(each.getKey(), each.getValue().asString("")));
        return labels;
    }

    private Map<String, String> namespaceSelector(Attributes attributes) {
        ObjectNode namespace =
                admissionLister.find(NAMESPACES_RESOURCE, attributes.target().namespace());
        String annotation =
                namespace == null ? null : Meta.of(namespace).annotations().get(NODE_SELECTOR_ANNOTATION);
        if (annotation == null) {
            return settings.usual();
        }
        Map<String, String> labels = parseLabels(annotation);
        if (labels == null) {
            throw attributes.forbidden("the annotation " + NODE_SELECTOR_ANNOTATION + " of its namespace is "
                    + Json.quote(annotation) + ": it must have the form a=b,c=d");
        }
        return labels;
    }

    /** Parses labels of the form {@code a=b,c=d}. Returns null if they are malformed. */
    public static @Nullable Map<String, String> parseLabels(String text) {
        Map<String, String> labels = new TreeMap<>();
        for (String part : text.isBlank() ? new String[0] : text.split(",", -1)) {
            String[] label = part.split("=", -1);
            if (label.length != 2 || label[0].isBlank()) {
                return null;
            }
            labels.put(label[0].strip(), label[1].strip());
        }
        return labels;
    }
}

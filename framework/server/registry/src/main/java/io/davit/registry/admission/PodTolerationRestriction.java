package io.davit.registry.admission;

import io.davit.builtin.pods.QosClass;
import io.davit.builtin.rules.Field;
import io.davit.model.GroupVersionResource;
import io.davit.model.error.ApiException;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Adds a namespace's default tolerations to pods, and rejects tolerations that it does not allow. Disabled by default.
 *
 * <p>The namespace annotations {@code scheduler.alpha.kubernetes.io/defaultTolerations} and {@code
 * …/tolerationsWhitelist} contain JSON lists.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/reference/access-authn-authz/admission-controllers/#podtolerationrestriction">PodTolerationRestriction</a>
 */
public final class PodTolerationRestriction implements AdmissionPlugin {

    private static final GroupVersionResource NAMESPACES_RESOURCE = new GroupVersionResource("", "v1", "namespaces");
    private static final String DEFAULT_TOLERATIONS_ANNOTATION = "scheduler.alpha.kubernetes.io/defaultTolerations";
    private static final String ALLOWLIST_ANNOTATION = "scheduler.alpha.kubernetes.io/tolerationsWhitelist";
    private static final String TOLERATIONS_FIELD = "tolerations";

    /** Pods that are not BestEffort tolerate memory pressure, because they are not evicted first. */
    private static final ArrayNode MEMORY_PRESSURE_TOLERATIONS = Json.array()
            .add(Json.object()
                    .put("key", "node.kubernetes.io/memory-pressure")
                    .put("operator", "Exists")
                    .put("effect", "NoSchedule"));

    private final AdmissionLister admissionLister;
    private final Settings settings;

    /** The defaults for namespaces without annotations. An empty allowlist allows everything. */
    public record Settings(ArrayNode usual, ArrayNode allowed) {

        public static final Settings NONE = new Settings(Json.array(), Json.array());
    }

    public PodTolerationRestriction(AdmissionLister admissionLister, Settings settings) {
        this.admissionLister = admissionLister;
        this.settings = settings;
    }

    @Override
    public String name() {
        return "PodTolerationRestriction";
    }

    @Override
    public boolean isOnByDefault() {
        return false;
    }

    @Override
    public void admit(Attributes attributes) {
        ObjectNode pod = attributes.object();
        if (pod == null || !attributes.matchesResource("", "pods") || !(pod.get("spec") instanceof ObjectNode spec)) {
            return;
        }
        JsonNode tolerations = spec.path(TOLERATIONS_FIELD);
        if (attributes.operation() == Operation.CREATE) {
            ArrayNode namespaceTolerations = readNamespaceTolerations(attributes, DEFAULT_TOLERATIONS_ANNOTATION);
            tolerations = Tolerations.merge(
                    tolerations, namespaceTolerations == null ? settings.usual() : namespaceTolerations);
        }
        if (!QosClass.compute(Field.of(spec)).equals("BestEffort")) {
            tolerations = Tolerations.merge(tolerations, MEMORY_PRESSURE_TOLERATIONS);
        }
        if (!tolerations.isEmpty()) {
            spec.set(TOLERATIONS_FIELD, tolerations.deepCopy());
        }
    }

    @Override
    public void validate(Attributes attributes) {
        ObjectNode pod = attributes.object();
        if (pod == null || !attributes.matchesResource("", "pods")) {
            return;
        }
        ArrayNode namespaceTolerations = readNamespaceTolerations(attributes, ALLOWLIST_ANNOTATION);
        ArrayNode allowed = namespaceTolerations == null ? settings.allowed() : namespaceTolerations;
        for (JsonNode each : pod.path("spec").path(TOLERATIONS_FIELD)) {
            if (!allowed.isEmpty() && !Tolerations.covers(allowed, each)) {
                throw attributes.forbidden(
                        "pod tolerations (possibly merged with namespace default tolerations) conflict with its "
                                + (namespaceTolerations == null ? "cluster" : "namespace") + " whitelist");
            }
        }
    }

    /** Returns null if the namespace does not have the annotation. */
    private @Nullable ArrayNode readNamespaceTolerations(Attributes attributes, String annotation) {
        ObjectNode namespace =
                admissionLister.find(NAMESPACES_RESOURCE, attributes.target().namespace());
        String text =
                namespace == null ? null : Meta.of(namespace).annotations().get(annotation);
        if (text == null) {
            return null;
        }
        try {
            if (text.isEmpty()) {
                return Json.array();
            }
            if (Json.parse(text) instanceof ArrayNode list) {
                return list;
            }
        } catch (ApiException e) {
            // reported below
        }
        throw attributes.forbidden("the annotation " + annotation + " of its namespace is not a JSON list");
    }
}

package io.davit.generator.chart;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import java.util.Collection;
import java.util.Map;

/**
 * The minimum Kubernetes 1.x minor version on which a chart may be installed.
 *
 * @see <a href="https://helm.sh/docs/topics/charts/#the-kubeversion-field">The kubeVersion field</a>
 */
public record KubeVersion(int minor) {

    /** The oldest supported version, because every operator uses server-side apply. */
    public static final KubeVersion OLDEST_SUPPORTED = new KubeVersion(22);

    /** The oldest version for webhooks, which are registered with match conditions. */
    static final KubeVersion MIN_FOR_WEBHOOKS = new KubeVersion(28);

    private static final KubeVersion MIN_FOR_SELECTABLE_FIELDS = new KubeVersion(30);

    /** Older servers drop or reject these fields of a validation rule. */
    private static final Map<String, Integer> MIN_VERSION_BY_CEL_RULE_FIELD =
            Map.of("rule", 25, "messageExpression", 27, "reason", 28, "fieldPath", 28, "optionalOldSelf", 30);

    /** @param text such as {@code 1.30} */
    public static KubeVersion parse(String text) {
        if (!text.matches("1\\.\\d{1,3}")) {
            throw new IllegalArgumentException(
                    "kubeVersion: '%s' is not a minor version of Kubernetes, such as 1.30".formatted(text));
        }
        return new KubeVersion(Integer.parseInt(text.substring(2)));
    }

    /**
     * Returns the version that the fields of these CRDs require. Unknown CEL functions are not considered, because the
     * API server rejects them itself.
     */
    static KubeVersion requiredBy(Collection<CustomResourceDefinition> crds) {
        KubeVersion required = OLDEST_SUPPORTED;
        JsonNode tree = new ObjectMapper().valueToTree(crds);
        for (JsonNode crd : tree) {
            if (crd.at("/spec/versions").valueStream().anyMatch(version -> version.has("selectableFields"))) {
                required = required.max(MIN_FOR_SELECTABLE_FIELDS);
            }
        }
        return tree.findValues("x-kubernetes-validations").stream()
                .flatMap(JsonNode::valueStream)
                .flatMap(JsonNode::propertyStream)
                .map(field -> new KubeVersion(MIN_VERSION_BY_CEL_RULE_FIELD.getOrDefault(field.getKey(), 0)))
                .reduce(required, KubeVersion::max);
    }

    KubeVersion max(KubeVersion other) {
        return other.minor > minor ? other : this;
    }

    /**
     * Returns the constraint with {@code -0}, because Helm treats a vendor suffix, as in {@code v1.30.2-eks-123}, as a
     * pre-release.
     */
    String toHelmConstraint() {
        return ">=1." + minor + ".0-0";
    }
}

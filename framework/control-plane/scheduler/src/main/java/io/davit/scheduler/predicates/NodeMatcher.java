package io.davit.scheduler.predicates;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeSelectorRequirement;
import io.fabric8.kubernetes.api.model.NodeSelectorTerm;
import io.fabric8.kubernetes.api.model.PodSpec;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Matches nodes against a pod's node selector and node affinity.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/">Assigning pods to nodes</a>
 */
public final class NodeMatcher {

    private NodeMatcher() {}

    /** Returns whether the node satisfies the pod's {@code nodeSelector} and required node affinity. */
    public static boolean matchesSelectorAndAffinity(PodSpec pod, Node node) {
        return labels(node)
                        .entrySet()
                        .containsAll(Objects.requireNonNullElse(pod.getNodeSelector(), Map.<String, String>of())
                                .entrySet())
                && requiredTerms(pod)
                        .map(terms -> terms.stream().anyMatch(term -> matches(term, node)))
                        .orElse(true);
    }

    /** Returns the terms of the required node affinity, of which one must match, or empty if there is none. */
    public static Optional<List<NodeSelectorTerm>> requiredTerms(PodSpec pod) {
        return Optional.ofNullable(pod.getAffinity())
                .map(affinity -> affinity.getNodeAffinity())
                .map(affinity -> affinity.getRequiredDuringSchedulingIgnoredDuringExecution())
                .map(selector -> selector.getNodeSelectorTerms());
    }

    /** Returns whether the node meets all requirements of a term. An empty term matches no node. */
    public static boolean matches(NodeSelectorTerm term, Node node) {
        List<NodeSelectorRequirement> expressions = term.getMatchExpressions();
        List<NodeSelectorRequirement> fields = term.getMatchFields();
        return !(expressions.isEmpty() && fields.isEmpty())
                && expressions.stream()
                        .allMatch(each -> matches(each, labels(node).get(each.getKey())))
                && fields.stream()
                        .allMatch(each -> matches(
                                each,
                                each.getKey().equals("metadata.name")
                                        ? node.getMetadata().getName()
                                        : null));
    }

    private static boolean matches(NodeSelectorRequirement requirement, @Nullable String value) {
        List<String> values = requirement.getValues();
        return switch (requirement.getOperator()) {
            case "In" -> value != null && values.contains(value);
            case "NotIn" -> value == null || !values.contains(value);
            case "Exists" -> value != null;
            case "DoesNotExist" -> value == null;
            case "Gt" ->
                value != null
                        && IntegerComparison.matchesComparison(value, values.getFirst(), difference -> difference > 0);
            case "Lt" ->
                value != null
                        && IntegerComparison.matchesComparison(value, values.getFirst(), difference -> difference < 0);
            default -> false;
        };
    }

    static Map<String, String> labels(Node node) {
        return Objects.requireNonNullElse(node.getMetadata().getLabels(), Map.of());
    }
}

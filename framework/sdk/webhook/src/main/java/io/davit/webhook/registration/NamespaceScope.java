package io.davit.webhook.registration;

import io.davit.operator.client.LabelSelectors;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorBuilder;
import io.fabric8.kubernetes.api.model.LabelSelectorRequirement;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The namespaces to which the webhooks apply.
 *
 * @param included empty for all
 * @param excluded the namespaces that the cluster and the webhooks need in order to start
 * @param selector a label selector that they must also match, or empty
 */
public record NamespaceScope(Set<String> included, Set<String> excluded, String selector) {

    private static final String NAMESPACE_NAME_LABEL = "kubernetes.io/metadata.name";
    private static final List<String> SYSTEM_NAMESPACES = List.of("kube-system", "kube-node-lease");

    public NamespaceScope {
        included = Set.copyOf(included);
        excluded = Set.copyOf(excluded);
    }

    /**
     * Creates a scope that excludes the system namespaces and the webhooks' own.
     *
     * @param included the namespaces to include; empty for all that are not excluded
     * @param applicationNamespaces the namespaces in which the webhooks or their dependencies run
     */
    public static NamespaceScope of(Collection<String> included, Collection<String> applicationNamespaces) {
        Set<String> excluded = new TreeSet<>(SYSTEM_NAMESPACES);
        excluded.addAll(applicationNamespaces);
        return new NamespaceScope(Set.copyOf(included), excluded, "");
    }

    public NamespaceScope withSelector(String labelSelector) {
        return new NamespaceScope(included, excluded, labelSelector);
    }

    LabelSelector toLabelSelector() {
        LabelSelector parsed = LabelSelectors.parse(selector);
        LabelSelectorBuilder expressions =
                new LabelSelectorBuilder().withMatchExpressions(parsed.getMatchExpressions());
        parsed.getMatchLabels()
                .forEach((key, value) ->
                        expressions.addToMatchExpressions(new LabelSelectorRequirement(key, "In", List.of(value))));
        if (!included.isEmpty()) {
            expressions
                    .addNewMatchExpression()
                    .withKey(NAMESPACE_NAME_LABEL)
                    .withOperator("In")
                    .withValues(included.stream().sorted().toList())
                    .endMatchExpression();
        }
        if (!excluded.isEmpty()) {
            expressions.addToMatchExpressions(new LabelSelectorRequirement(
                    NAMESPACE_NAME_LABEL, "NotIn", excluded.stream().sorted().toList()));
        }
        return expressions.build();
    }

    static LabelSelector selectorFor(String namespace) {
        return new LabelSelectorBuilder()
                .addToMatchLabels(NAMESPACE_NAME_LABEL, namespace)
                .build();
    }
}

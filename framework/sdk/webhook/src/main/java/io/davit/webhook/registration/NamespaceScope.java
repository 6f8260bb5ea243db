package io.davit.webhook.registration;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorBuilder;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The namespaces to which the webhooks apply.
 *
 * @param only empty for all
 * @param never the namespaces that the cluster and the webhooks need in order to start
 */
public record NamespaceScope(Set<String> only, Set<String> never) {

    private static final String NAME = "kubernetes.io/metadata.name";
    private static final List<String> SYSTEM = List.of("kube-system", "kube-node-lease");

    public NamespaceScope {
        only = Set.copyOf(only);
        never = Set.copyOf(never);
    }

    /**
     * Creates a scope that excludes the system namespaces and the webhooks' own.
     *
     * @param only the namespaces to include; empty for all that are not excluded
     * @param own the namespaces in which the webhooks or their dependencies run
     */
    public static NamespaceScope of(Collection<String> only, Collection<String> own) {
        Set<String> never = new TreeSet<>(SYSTEM);
        never.addAll(own);
        return new NamespaceScope(Set.copyOf(only), never);
    }

    LabelSelector selector() {
        LabelSelectorBuilder selector = new LabelSelectorBuilder();
        if (!only.isEmpty()) {
            selector.addNewMatchExpression()
                    .withKey(NAME)
                    .withOperator("In")
                    .withValues(only.stream().sorted().toList())
                    .endMatchExpression();
        }
        return selector.addNewMatchExpression()
                .withKey(NAME)
                .withOperator("NotIn")
                .withValues(never.stream().sorted().toList())
                .endMatchExpression()
                .build();
    }

    static LabelSelector of(String namespace) {
        return new LabelSelectorBuilder().addToMatchLabels(NAME, namespace).build();
    }
}

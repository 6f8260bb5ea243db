package io.davit.network.policy;

import io.davit.operator.client.LabelSelectors;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicySpec;
import java.util.List;
import java.util.Locale;

/** The direction of a connection, relative to the pod that a policy selects. */
public enum Direction {
    INGRESS,
    EGRESS;

    /** Returns whether the policy isolates the pod in this direction. */
    boolean isIsolatedBy(NetworkPolicy policy, Pod pod) {
        NetworkPolicySpec spec = policy.getSpec();
        // An omitted selector is empty, and selects all pods.
        boolean selected = spec.getPodSelector() == null
                || LabelSelectors.matches(
                        spec.getPodSelector(), pod.getMetadata().getLabels());
        return selected && policyTypes(spec).contains(name());
    }

    /**
     * Returns the policy types with the API server's defaults: always Ingress, and Egress if there are egress rules.
     */
    private static List<String> policyTypes(NetworkPolicySpec spec) {
        List<String> policyTypes = spec.getPolicyTypes();
        if (policyTypes != null && !policyTypes.isEmpty()) {
            return policyTypes.stream()
                    .map(each -> each.toUpperCase(Locale.ROOT))
                    .toList();
        }
        return spec.getEgress() == null || spec.getEgress().isEmpty()
                ? List.of(INGRESS.name())
                : List.of(INGRESS.name(), EGRESS.name());
    }

    /** Returns the policy's rules for this direction, in order. */
    List<NetworkPolicyRule> rules(NetworkPolicy policy) {
        return this == INGRESS
                ? policy.getSpec().getIngress().stream()
                        .map(rule -> new NetworkPolicyRule(rule.getFrom(), rule.getPorts()))
                        .toList()
                : policy.getSpec().getEgress().stream()
                        .map(rule -> new NetworkPolicyRule(rule.getTo(), rule.getPorts()))
                        .toList();
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}

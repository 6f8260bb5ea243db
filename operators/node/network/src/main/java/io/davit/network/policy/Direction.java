package io.davit.network.policy;

import io.davit.operator.runtime.match.Selectors;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicySpec;
import java.util.List;
import java.util.Locale;

/** Which way a connection goes, seen from the pod that a policy selects. */
public enum Direction {
    INGRESS,
    EGRESS;

    /** Whether the policy isolates the pod in this direction. */
    boolean isOf(NetworkPolicy policy, Pod pod) {
        NetworkPolicySpec spec = policy.getSpec();
        // A selector that the API server has left out is empty: it selects all pods.
        boolean selected = spec.getPodSelector() == null
                || Selectors.match(spec.getPodSelector(), pod.getMetadata().getLabels());
        return selected && types(spec).contains(name());
    }

    /** Those that the API server would have written: Ingress always, Egress where there are rules for it. */
    private static List<String> types(NetworkPolicySpec spec) {
        List<String> given = spec.getPolicyTypes();
        if (given != null && !given.isEmpty()) {
            return given.stream().map(each -> each.toUpperCase(Locale.ROOT)).toList();
        }
        return spec.getEgress() == null || spec.getEgress().isEmpty()
                ? List.of(INGRESS.name())
                : List.of(INGRESS.name(), EGRESS.name());
    }

    /** Its rules in this direction, in order. */
    List<Rule> rules(NetworkPolicy policy) {
        return this == INGRESS
                ? policy.getSpec().getIngress().stream()
                        .map(rule -> new Rule(rule.getFrom(), rule.getPorts()))
                        .toList()
                : policy.getSpec().getEgress().stream()
                        .map(rule -> new Rule(rule.getTo(), rule.getPorts()))
                        .toList();
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}

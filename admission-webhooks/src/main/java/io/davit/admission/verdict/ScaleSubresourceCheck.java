package io.davit.admission.verdict;

import io.davit.model.meta.Meta;
import io.davit.policy.MatchConstraints;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** Detects a policy that restricts {@code spec.replicas} but not the {@code scale} subresource, which also sets it. */
final class ScaleSubresourceCheck {

    private static final Pattern REPLICAS_PATTERN = Pattern.compile("\\bobject\\.\\??spec\\.\\??replicas\\b");

    private ScaleSubresourceCheck() {}

    /** Returns a warning if the object is such a policy. */
    static Optional<String> findWarning(ObjectNode policy) {
        if (!PolicyObjects.isKind(policy, PolicyObjects.VALIDATING_KIND)
                || !REPLICAS_PATTERN.matcher(policy.path("spec").toString()).find()) {
            return Optional.empty();
        }
        List<String> matched = MatchConstraints.of(policy.at("/spec/matchConstraints")).rules().stream()
                .flatMap(rule -> rule.resources().stream())
                .toList();
        List<String> missing = Stream.of("deployments", "replicasets", "replicationcontrollers", "statefulsets")
                .filter(each -> matched.contains(each)
                        && Stream.of(each + "/scale", each + "/*", "*/scale").noneMatch(matched::contains))
                .map(each -> each + "/scale")
                .toList();
        return missing.isEmpty()
                ? Optional.empty()
                : Optional.of("the policy %s reads spec.replicas but does not match %s, so kubectl scale bypasses it"
                        .formatted(Meta.of(policy).name(), String.join(" and ", missing)));
    }
}

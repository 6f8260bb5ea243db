package io.davit.admission.resource;

import io.davit.admission.builtin.AdmissionTarget;
import io.davit.admission.verdict.AdmissionScope;
import io.davit.policy.MatchConstraints;
import io.davit.policy.ResourceRule;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the rules of a policy can match in a cluster.
 *
 * @param unmatchedResources says for each resource of a rule why it can never match
 * @param unmatchedOperations names each operation of a rule that none of its other resources has
 */
record RuleCoverage(List<AdmissionTarget> matched, List<String> unmatchedResources, List<String> unmatchedOperations) {

    static RuleCoverage of(MatchConstraints constraints, List<AdmissionTarget> served, AdmissionScope scope) {
        RuleCoverage coverage = new RuleCoverage(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        for (int i = 0; i < constraints.rules().size(); i++) {
            ResourceRule rule = constraints.rules().get(i);
            String path = "spec.matchConstraints.resourceRules[" + i + "]: ";
            List<AdmissionTarget> matched = new ArrayList<>();
            for (String entry : rule.resources()) {
                List<AdmissionTarget> named = served.stream()
                        .filter(each -> each.isNamedBy(rule, entry))
                        .toList();
                findObstacle(rule, named, constraints, scope)
                        .ifPresentOrElse(
                                reason -> coverage.unmatchedResources.add(path + entry + " " + reason),
                                () -> matched.addAll(named));
            }
            Set<String> possible = operationsOf(matched);
            rule.operations().stream()
                    .filter(each -> !matched.isEmpty() && !each.equals("*") && !possible.contains(each))
                    .forEach(each -> coverage.unmatchedOperations.add(
                            path + each + " is not an operation of " + String.join(" or ", rule.resources())));
            coverage.matched.addAll(matched);
        }
        return coverage;
    }

    private static Optional<String> findObstacle(
            ResourceRule rule, List<AdmissionTarget> named, MatchConstraints constraints, AdmissionScope scope) {
        if (named.isEmpty()) {
            return Optional.of(
                    "is not the plural name of a resource that the cluster serves with that group, version and scope");
        }
        Set<String> operations = operationsOf(named);
        if (operations.isEmpty()
                || named.stream()
                        .noneMatch(each -> scope.includes(each.resource().groupResource()))) {
            return Optional.of("are never checked");
        }
        if (named.stream().noneMatch(each -> each.isMatchedBy(rule))) {
            return Optional.of("is checked only on " + String.join(" or ", operations) + ", not on "
                    + String.join(" or ", rule.operations()));
        }
        return named.stream().allMatch(each -> isExcluded(each, rule, constraints))
                ? Optional.of("is excluded by excludeResourceRules")
                : Optional.empty();
    }

    private static boolean isExcluded(AdmissionTarget target, ResourceRule rule, MatchConstraints constraints) {
        return target.operations().stream()
                .filter(operation -> target.isMatchedBy(rule, operation))
                .allMatch(operation -> constraints.excludeRules().stream()
                        .anyMatch(each -> each.resourceNames().isEmpty() && target.isMatchedBy(each, operation)));
    }

    private static Set<String> operationsOf(List<AdmissionTarget> targets) {
        return targets.stream()
                .flatMap(each -> each.operations().stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    List<String> findings() {
        return Stream.concat(unmatchedResources.stream(), unmatchedOperations.stream())
                .toList();
    }
}

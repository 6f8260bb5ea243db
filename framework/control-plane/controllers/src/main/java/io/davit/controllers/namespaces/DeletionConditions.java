package io.davit.controllers.namespaces;

import io.fabric8.kubernetes.api.model.NamespaceCondition;
import io.fabric8.kubernetes.api.model.NamespaceConditionBuilder;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Builds the five conditions that report the progress of a namespace's deletion, with kube-controller-manager's
 * messages.
 */
final class DeletionConditions {

    private DeletionConditions() {}

    static List<NamespaceCondition> compute(
            List<NamespaceCondition> before,
            Map<String, String> discoveryFailures,
            Map<String, String> deletionFailures,
            RemainingContent remaining,
            Instant now) {
        List<NamespaceCondition> conditions = new ArrayList<>(List.of(
                buildCondition(
                        "NamespaceDeletionDiscoveryFailure",
                        discoveryFailures.isEmpty()
                                ? Optional.empty()
                                : Optional.of(discoveryFailureMessage(discoveryFailures)),
                        "DiscoveryFailed",
                        "ResourcesDiscovered",
                        "All resources successfully discovered"),
                buildCondition(
                        "NamespaceDeletionGroupVersionParsingFailure",
                        Optional.empty(),
                        "GroupVersionParsingFailed",
                        "ParsedGroupVersions",
                        "All legacy kube types successfully parsed"),
                buildCondition(
                        "NamespaceDeletionContentFailure",
                        deletionFailures.isEmpty()
                                ? Optional.empty()
                                : Optional.of(deletionFailureMessage(deletionFailures)),
                        "ContentDeletionFailed",
                        "ContentDeleted",
                        "All content successfully deleted, may be waiting on finalization"),
                buildCondition(
                        "NamespaceContentRemaining",
                        remaining.isEmpty() ? Optional.empty() : Optional.of(remaining.describeObjects()),
                        "SomeResourcesRemain",
                        "ContentRemoved",
                        "All content successfully removed"),
                buildCondition(
                        "NamespaceFinalizersRemaining",
                        remaining.hasFinalizers() ? Optional.of(remaining.describeFinalizers()) : Optional.empty(),
                        "SomeFinalizersRemain",
                        "ContentHasNoFinalizers",
                        "All content-preserving finalizers finished")));
        conditions.forEach(each -> each.setLastTransitionTime(lastTransitionTime(each, before, now)));
        before.stream()
                .filter(old ->
                        conditions.stream().noneMatch(each -> each.getType().equals(old.getType())))
                .forEach(conditions::add);
        return conditions;
    }

    private static String discoveryFailureMessage(Map<String, String> failed) {
        return "Discovery failed for some groups, %d failing: unable to retrieve the complete list of server APIs: %s"
                .formatted(failed.size(), formatFailures(failed));
    }

    private static String deletionFailureMessage(Map<String, String> failed) {
        return "Failed to delete all resource types, %d remaining: %s"
                .formatted(failed.size(), String.join(", ", failed.values()));
    }

    private static String formatFailures(Map<String, String> failed) {
        return failed.entrySet().stream()
                .map(each -> each.getKey() + ": " + each.getValue())
                .collect(Collectors.joining(", "));
    }

    /** @param problem the message if the condition is true */
    private static NamespaceCondition buildCondition(
            String type, Optional<String> problem, String failureReason, String successReason, String successMessage) {
        return new NamespaceConditionBuilder()
                .withType(type)
                .withStatus(problem.isPresent() ? "True" : "False")
                .withReason(problem.isPresent() ? failureReason : successReason)
                .withMessage(problem.orElse(successMessage))
                .build();
    }

    private static String lastTransitionTime(
            NamespaceCondition condition, List<NamespaceCondition> before, Instant now) {
        return before.stream()
                .filter(old -> old.getType().equals(condition.getType())
                        && old.getStatus().equals(condition.getStatus())
                        && old.getLastTransitionTime() != null)
                .map(NamespaceCondition::getLastTransitionTime)
                .findFirst()
                .orElseGet(() -> now.truncatedTo(ChronoUnit.SECONDS).toString());
    }
}

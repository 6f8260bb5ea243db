package io.davit.controllers.disruption;

import io.davit.controllers.workloads.ControllerClient;
import io.davit.controllers.workloads.ControllerRefs;
import io.davit.controllers.workloads.PodStates;
import io.davit.operator.Events;
import io.davit.operator.cache.Cache;
import io.davit.operator.cache.Key;
import io.davit.operator.cache.SelectorKeys;
import io.davit.operator.client.LabelSelectors;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetBuilder;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetStatus;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetStatusBuilder;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Updates the status of PodDisruptionBudgets with the number of healthy pods, from which the API server decides whether
 * to allow an eviction.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/workloads/pods/disruptions/#pod-disruption-budgets">Pod disruption
 *     budgets</a>
 */
public final class DisruptionController implements Controller {

    private static final String EVENT_SOURCE = "controllermanager";
    private static final String SELECTOR_INDEX = "selector";
    private static final String LABEL_INDEX = "labels";
    private static final String DISRUPTION_ALLOWED_CONDITION = "DisruptionAllowed";

    /** How long an evicted pod may remain undeleted before it counts as healthy again. */
    private static final Duration DELETION_TIMEOUT = Duration.ofMinutes(2);

    @Override
    public String name() {
        return "disruption-controller";
    }

    @Override
    public Reconciler start(Cluster cluster) {
        Cache<PodDisruptionBudget> budgets =
                cluster.indexed(PodDisruptionBudget.class, SELECTOR_INDEX, budget -> List.of(selectorKey(budget)));
        cluster.watch(PodDisruptionBudget.class);
        Cache<Pod> pods = cluster.indexed(Pod.class, LABEL_INDEX, SelectorKeys.INDEX);
        cluster.watchAll(Pod.class, pod -> budgetsOf(pod, budgets).map(Key::of).toList());
        // If its last pod is evicted first, a StatefulSet is scaled down without any change of a pod.
        cluster.watchAll(
                StatefulSet.class,
                set -> budgetsOf(
                                new PodBuilder()
                                        .withNewMetadata()
                                        .withNamespace(set.getMetadata().getNamespace())
                                        .withLabels(set.getSpec()
                                                .getTemplate()
                                                .getMetadata()
                                                .getLabels())
                                        .endMetadata()
                                        .build(),
                                budgets)
                        .map(Key::of)
                        .toList());
        ExpectedScaleResolver expectedScale = new ExpectedScaleResolver(cluster);
        cluster.cache(Pod.class).onChange(change -> {
            if (change.before() == null && budgets.size() > 1) {
                warnOfMultipleBudgets(cluster, change.object(), budgets);
            }
        });
        return ControllerClient.requeueOnConflict(key -> budgets.get(key)
                .map(budget -> syncStatus(
                        cluster,
                        budget,
                        pods.find(LABEL_INDEX, selectorKey(budget)).stream()
                                .filter(pod -> selects(budget, pod) && !PodStates.isTerminal(pod))
                                .toList(),
                        expectedScale))
                .orElse(Result.done()));
    }

    /** Warns about a pod that matches several budgets, because it cannot be evicted. */
    private static void warnOfMultipleBudgets(Cluster cluster, Pod pod, Cache<PodDisruptionBudget> budgets) {
        List<String> names = budgetsOf(pod, budgets)
                .map(budget -> budget.getMetadata().getName())
                .toList();
        if (names.size() > 1) {
            String message = "Pod \"%s\"/\"%s\" matches multiple PodDisruptionBudgets.  Chose \"%s\" arbitrarily."
                    .formatted(
                            pod.getMetadata().getNamespace(), pod.getMetadata().getName(), names.getFirst());
            cluster.events().from(EVENT_SOURCE).warning(pod, "MultiplePodDisruptionBudgets", message);
        }
    }

    private static Stream<PodDisruptionBudget> budgetsOf(Pod pod, Cache<PodDisruptionBudget> budgets) {
        return SelectorKeys.ofObject(pod).stream()
                .flatMap(key -> budgets.find(SELECTOR_INDEX, key).stream())
                .filter(budget -> selects(budget, pod));
    }

    private static String selectorKey(PodDisruptionBudget budget) {
        LabelSelector selector = budget.getSpec().getSelector();
        return SelectorKeys.ofSelector(
                budget.getMetadata().getNamespace(), selector == null ? null : selector.getMatchLabels());
    }

    private static boolean selects(PodDisruptionBudget budget, Pod pod) {
        return LabelSelectors.matches(
                budget.getSpec().getSelector(), pod.getMetadata().getLabels());
    }

    private static Result syncStatus(
            Cluster cluster, PodDisruptionBudget budget, List<Pod> pods, ExpectedScaleResolver expectedScale) {
        Instant now = cluster.now();
        PodDisruptionBudgetStatus before =
                Objects.requireNonNullElseGet(budget.getStatus(), PodDisruptionBudgetStatus::new);
        if (pods.isEmpty()) {
            recordEvent(cluster, budget, Events.Type.NORMAL, "NoPods", "No matching pods found");
        }
        Map<String, String> disrupted = new TreeMap<>();
        pods.stream()
                .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null)
                .forEach(pod -> {
                    String since = before.getDisruptedPods() == null
                            ? null
                            : before.getDisruptedPods().get(pod.getMetadata().getName());
                    if (since != null
                            && Instant.parse(since).plus(DELETION_TIMEOUT).isAfter(now)) {
                        disrupted.put(pod.getMetadata().getName(), since);
                    } else if (since != null) {
                        recordNotDeletedEvent(cluster, pod);
                    }
                });
        int healthy = (int) pods.stream()
                .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null
                        && PodStates.isReady(pod)
                        && !disrupted.containsKey(pod.getMetadata().getName()))
                .count();
        PodDisruptionBudgetStatusBuilder status = new PodDisruptionBudgetStatusBuilder(before)
                .withObservedGeneration(budget.getMetadata().getGeneration())
                .withDisruptedPods(disrupted);
        try {
            boolean needsScale = PdbCounts.needsControllerScale(budget.getSpec());
            if (needsScale
                    && pods.stream()
                            .anyMatch(pod -> ControllerRefs.controllerOf(pod).isEmpty())) {
                recordEvent(cluster, budget, Events.Type.WARNING, "UnmanagedPods", unmanagedPodsMessage(budget));
            }
            int desired = needsScale ? expectedScale.totalReplicas(pods) : pods.size();
            PdbCounts pdbCounts = PdbCounts.of(budget.getSpec(), pods.size(), desired);
            int allowed = pdbCounts.disruptionsAllowed(healthy);
            status.withExpectedPods(pdbCounts.expectedPods())
                    .withDesiredHealthy(pdbCounts.desiredHealthy())
                    .withCurrentHealthy(healthy)
                    .withDisruptionsAllowed(allowed)
                    .withConditions(buildCondition(
                            budget, before, allowed > 0, allowed > 0 ? "SufficientPods" : "InsufficientPods", "", now));
        } catch (ExpectedScaleResolver.UnknownScaleException e) {
            String message = "Failed to calculate the number of expected pods: " + e.getMessage();
            recordEvent(cluster, budget, Events.Type.WARNING, "CalculateExpectedPodCountFailed", message);
            status.withDisruptionsAllowed(0)
                    .withConditions(
                            buildCondition(budget, before, false, "SyncFailed", String.valueOf(e.getMessage()), now));
        }
        PodDisruptionBudgetStatus after = status.build();
        if (!after.equals(budget.getStatus())) {
            new ControllerClient(cluster.api())
                    .replaceStatus(new PodDisruptionBudgetBuilder(budget)
                            .withStatus(after)
                            .build());
        }
        return disrupted.values().stream()
                .map(Instant::parse)
                .min(Comparator.naturalOrder())
                .map(first -> Result.requeueAfter(Duration.between(now, first.plus(DELETION_TIMEOUT))))
                .orElse(Result.done());
    }

    private static String unmanagedPodsMessage(PodDisruptionBudget budget) {
        return "Pods selected by this PodDisruptionBudget (selector: %s) were found to be unmanaged. As a result, the status of the PDB cannot be calculated correctly, which may result in undefined behavior. To account for these pods please set \".spec.minAvailable\" field of the PDB to an integer value."
                .formatted(LabelSelectors.format(budget.getSpec().getSelector()));
    }

    /** Records the {@code NotDeleted} Event. The namespace appears twice, as in kube-controller-manager's message. */
    private static void recordNotDeletedEvent(Cluster cluster, Pod pod) {
        String namespace = pod.getMetadata().getNamespace();
        String message = "Pod was expected by PDB %s/%s to be deleted but it wasn't".formatted(namespace, namespace);
        cluster.events().from(EVENT_SOURCE).warning(pod, "NotDeleted", message);
    }

    private static Condition buildCondition(
            PodDisruptionBudget budget,
            PodDisruptionBudgetStatus before,
            boolean isTrue,
            String reason,
            String message,
            Instant now) {
        String status = isTrue ? "True" : "False";
        String since = before.getConditions().stream()
                .filter(each -> each.getType().equals(DISRUPTION_ALLOWED_CONDITION)
                        && each.getStatus().equals(status))
                .map(Condition::getLastTransitionTime)
                .findFirst()
                .orElseGet(() -> now.truncatedTo(ChronoUnit.SECONDS).toString());
        return new ConditionBuilder()
                .withType(DISRUPTION_ALLOWED_CONDITION)
                .withStatus(status)
                .withObservedGeneration(budget.getMetadata().getGeneration())
                .withLastTransitionTime(since)
                .withReason(reason)
                .withMessage(message)
                .build();
    }

    private static void recordEvent(
            Cluster cluster, PodDisruptionBudget budget, Events.Type type, String reason, String message) {
        cluster.events().from(EVENT_SOURCE).record(budget, type, reason, message);
    }
}

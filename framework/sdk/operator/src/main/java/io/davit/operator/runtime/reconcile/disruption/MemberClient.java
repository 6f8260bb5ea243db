package io.davit.operator.runtime.reconcile.disruption;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.Stalled;
import io.davit.operator.Waiting;
import io.davit.operator.cache.Key;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.apply.ConditionalPatch;
import io.davit.operator.runtime.apply.DeletionLog;
import io.davit.operator.runtime.apply.StaleObjectException;
import io.davit.operator.runtime.explain.Explanation.Action;
import io.davit.operator.runtime.informer.InformerCache;
import io.davit.operator.runtime.reconcile.step.Report;
import io.davit.operator.runtime.status.Readiness;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PartialObjectMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The requests that act on members. None of them shortens a pod's grace period. */
public record MemberClient(String operatorName, ApiClient api, DeletionLog log) {

    /**
     * Deletes a member. A pod that may serve is evicted, so that it counts toward its PodDisruptionBudget. One that is
     * down is deleted if it is unchanged, because an exhausted budget would block its repair.
     */
    void stop(HasMetadata object, Member member) {
        if (object instanceof Pod pod && !member.isDown() && member.isRunnable()) {
            evict(pod, false);
        } else if (!api.deleteUnchanged(
                object, object instanceof Pod ? DeletionPropagation.BACKGROUND : DeletionPropagation.FOREGROUND)) {
            throw new StaleObjectException(Kind.describe(object));
        }
        log.remember(object);
    }

    /**
     * Evicts a pod in a dry run.
     *
     * @throws Waiting if a PodDisruptionBudget forbids it for now
     * @throws Stalled if the budget must be changed first
     */
    void rehearseEviction(Pod pod) {
        try {
            evict(pod, true);
        } catch (Waiting e) {
            throw BudgetDiagnosis.explain(pod, listBudgets(pod.getMetadata().getNamespace()));
        }
    }

    private List<PodDisruptionBudget> listBudgets(String namespace) {
        try {
            return api.list(Kind.of(PodDisruptionBudget.class), Set.of(namespace))
                    .toList();
        } catch (KubernetesClientException e) {
            if (e.getCode() != 403) {
                throw e;
            }
            return List.of(); // the budgets only explain the wait
        }
    }

    /** @throws Waiting if a PodDisruptionBudget forbids it */
    private void evict(Pod pod, boolean dryRun) {
        Key key = Key.of(pod);
        ObjectNode eviction = JsonNodeFactory.instance
                .objectNode()
                .put("apiVersion", "policy/v1")
                .put("kind", "Eviction");
        eviction.putObject("metadata").put("name", key.name()).put("namespace", key.namespace());
        eviction.putObject("deleteOptions")
                .putObject("preconditions")
                .put("uid", pod.getMetadata().getUid());
        try {
            api.sendIgnoringResponse(
                    "POST",
                    Kind.of(pod).path(key.namespace(), key.name()) + "/eviction" + (dryRun ? "?dryRun=All" : ""),
                    "application/json",
                    eviction);
        } catch (KubernetesClientException e) {
            throw switch (e.getCode()) {
                case 404, 409 -> new StaleObjectException(Kind.describe(pod));
                case 429 -> BudgetDiagnosis.exhausted(pod);
                default -> e;
            };
        }
    }

    Report deleteVolume(HasMetadata resource, Step step, HasMetadata claim, Member member) {
        if (claim.isMarkedForDeletion()) {
            return Report.EMPTY;
        }
        api.delete(claim);
        log.deleted(resource, claim, "the member " + member.id().name() + " was removed");
        return report(step, "deleted", claim);
    }

    /** Sends a merge patch for exactly this version of an object. */
    <T extends HasMetadata> T patch(T live, ObjectNode patch, InformerCache<T> cache) {
        return ConditionalPatch.merge(api, operatorName, live, patch, cache);
    }

    /** Returns whether the API server has these versions of the objects, and none of those that are empty. */
    boolean areCurrent(Kind<?> kind, String labelSelector, Map<Key, Optional<? extends HasMetadata>> objects) {
        Map<Key, String> versions = list(kind, PartialObjectMetadata.class, labelSelector, objects.keySet().stream())
                .collect(Collectors.toMap(Key::of, each -> each.getMetadata().getResourceVersion()));
        return objects.entrySet().stream()
                .allMatch(each -> each.getValue()
                        .map(object -> object.getMetadata().getResourceVersion())
                        .equals(Optional.ofNullable(versions.get(each.getKey()))));
    }

    /**
     * Returns whether the API server has the same instances of these objects, in the same health. Their versions are not
     * compared, because a guard or the system itself may label them.
     */
    boolean haveKeptTheirHealth(String labelSelector, List<HasMetadata> objects) {
        if (objects.isEmpty()) {
            return true;
        }
        Kind<HasMetadata> kind = Kind.of(objects.getFirst());
        Map<String, Member.Health> healthByUid = list(
                        kind, kind.type(), labelSelector, objects.stream().map(Key::of))
                .collect(Collectors.toMap(each -> each.getMetadata().getUid(), MemberClient::healthOf));
        return objects.stream()
                .allMatch(each -> healthByUid.get(each.getMetadata().getUid()) == healthOf(each));
    }

    private static Member.Health healthOf(HasMetadata object) {
        return MemberHealth.of(object, Readiness.notReadyReason(object).isEmpty());
    }

    private <T extends HasMetadata> Stream<T> list(
            Kind<?> kind, Class<T> type, String labelSelector, Stream<Key> keys) {
        String query = "?labelSelector=" + URLEncoder.encode(labelSelector, StandardCharsets.UTF_8);
        return keys.map(Key::namespace)
                .distinct()
                .flatMap(namespace -> api.list(kind.path(namespace) + query, type).items().stream());
    }

    /** Returns what a guard receives for a member that does not exist. */
    HasMetadata placeholder(Class<? extends HasMetadata> type, Key key) {
        ObjectNode tree = JsonNodeFactory.instance.objectNode();
        tree.putObject("metadata").put("name", key.name()).put("namespace", key.namespace());
        tree.putObject("spec");
        tree.putObject("status");
        return api.value(tree, type);
    }

    static Report report(Step step, String verb, HasMetadata object) {
        return Report.of(new Action(step.name(), verb, Kind.describe(object), List.of()));
    }
}

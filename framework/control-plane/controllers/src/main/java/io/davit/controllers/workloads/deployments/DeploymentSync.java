package io.davit.controllers.workloads.deployments;

import static io.davit.controllers.workloads.ReplicaCounts.orZero;

import io.davit.controllers.workloads.ControlledObjects;
import io.davit.controllers.workloads.ControllerClient;
import io.davit.controllers.workloads.ControllerRefs;
import io.davit.controllers.workloads.PodStates;
import io.davit.operator.Events;
import io.davit.operator.cache.Cache;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller.Result;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.api.model.apps.DeploymentStatus;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.api.model.apps.ReplicaSetBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** One sync of a Deployment: performs the next step of its rollout and updates its status. */
final class DeploymentSync {

    private static final Comparator<ReplicaSet> OLDEST_FIRST = Comparator.comparing(
                    (ReplicaSet set) -> set.getMetadata().getCreationTimestamp())
            .thenComparing(set -> set.getMetadata().getName());
    private static final int NO_REVISION_HISTORY_LIMIT = Integer.MAX_VALUE;

    private final Cluster cluster;
    private final ControllerClient controllerClient;
    private final Deployment deployment;
    private final ControlledObjects<Deployment, ReplicaSet> replicaSets;
    private final Cache<Pod> pods;
    private final Rollout rollout;
    private final Instant now;
    private final DeploymentStatusCalculator statusCalculator;

    /** The ReplicaSet with the Deployment's current template. */
    private @Nullable ReplicaSet newReplicaSet;

    /** The old ReplicaSets, oldest first. */
    private final List<ReplicaSet> oldReplicaSets;

    private long revision;

    DeploymentSync(
            Cluster cluster,
            Deployment deployment,
            ControlledObjects<Deployment, ReplicaSet> replicaSets,
            Cache<Pod> pods) {
        this.cluster = cluster;
        this.controllerClient = new ControllerClient(cluster.api());
        this.deployment = deployment;
        this.replicaSets = replicaSets;
        this.pods = pods;
        this.rollout = Rollout.of(deployment);
        this.now = cluster.now();
        this.statusCalculator = new DeploymentStatusCalculator(deployment, now);
        this.revision = RevisionAnnotations.revisionOf(deployment);
        this.oldReplicaSets = new ArrayList<>(replicaSets.claimObjects(deployment));
        oldReplicaSets.sort(OLDEST_FIRST);
        this.newReplicaSet = oldReplicaSets.stream()
                .filter(set -> PodTemplates.equalIgnoreHash(
                        set.getSpec().getTemplate(), deployment.getSpec().getTemplate()))
                .findFirst()
                .orElse(null);
        oldReplicaSets.remove(newReplicaSet);
    }

    Result sync() {
        if (selectsEverything()) {
            String message = "This deployment is selecting all pods. A non-empty selector is required.";
            recordEvent(Events.Type.WARNING, "SelectingAll", message);
            return Result.done();
        }
        if (deployment.getMetadata().getDeletionTimestamp() != null) {
            updateStatus(statusCalculator.calculateStatus(rollout, newReplicaSet, allReplicaSets()));
            return Result.done();
        }
        statusCalculator.updatePausedCondition();
        syncNewReplicaSet();
        boolean paused = Boolean.TRUE.equals(deployment.getSpec().getPaused());
        if (paused || isScalingEvent()) {
            scale();
            if (paused) {
                cleanUpOldReplicaSets();
            }
            updateStatus(statusCalculator.calculateStatus(rollout, newReplicaSet, allReplicaSets()));
            return Result.done();
        }
        if (!(isRecreateStrategy() ? rolloutRecreate() : rolloutRolling())) {
            return Result.done();
        }
        DeploymentStatus status =
                statusCalculator.calculateStatusWithProgress(rollout, newReplicaSet, allReplicaSets());
        if (newReplicaSet != null && statusCalculator.isComplete(status) && !(isRecreateStrategy() && hasOldPods())) {
            cleanUpOldReplicaSets();
        }
        updateStatus(status);
        return statusCalculator
                .progressDeadline()
                .map(end -> Result.requeueAfter(Duration.between(now, end.plusSeconds(1))))
                .orElse(Result.done());
    }

    private boolean selectsEverything() {
        LabelSelector selector = deployment.getSpec().getSelector();
        return selector.getMatchExpressions().isEmpty()
                && (selector.getMatchLabels() == null
                        || selector.getMatchLabels().isEmpty());
    }

    private boolean isRecreateStrategy() {
        return "Recreate".equals(deployment.getSpec().getStrategy().getType());
    }

    private boolean isScalingEvent() {
        return allReplicaSets().stream().anyMatch(this::hasStaleDesiredReplicas);
    }

    private boolean hasStaleDesiredReplicas(ReplicaSet set) {
        int desired = RevisionAnnotations.desiredReplicas(set);
        return set.getSpec().getReplicas() > 0 && desired >= 0 && desired != rollout.replicas();
    }

    /** Gives the current ReplicaSet the newest revision and the fields that it inherits from the Deployment. */
    private void syncNewReplicaSet() {
        ReplicaSet set = newReplicaSet;
        if (set == null) {
            return;
        }
        Map<String, String> annotations = RevisionAnnotations.forNewReplicaSet(
                deployment, set, RevisionAnnotations.maxRevision(oldReplicaSets) + 1, rollout);
        int minReady = orZero(deployment.getSpec().getMinReadySeconds());
        if (!annotations.equals(RevisionAnnotations.copyAnnotations(set))
                || minReady != orZero(set.getSpec().getMinReadySeconds())) {
            set = updateReplicaSet(new ReplicaSetBuilder(set)
                    .editMetadata()
                    .withAnnotations(annotations)
                    .endMetadata()
                    .editSpec()
                    .withMinReadySeconds(minReady)
                    .endSpec()
                    .build());
            newReplicaSet = set;
        }
        revision = RevisionAnnotations.revisionOf(set);
        statusCalculator.onReplicaSetFound(set);
    }

    /** Performs one step of a rolling update. Returns whether the status still needs to be written. */
    private boolean rolloutRolling() {
        if (newReplicaSet == null) {
            return createReplicaSet();
        }
        ReplicaSet set = newReplicaSet;
        int size = rollout.nextNewReplicaSetSize(sizeOf(set), sizesOf(oldReplicaSets));
        if (size != set.getSpec().getReplicas()) {
            newReplicaSet = resize(set, size);
        } else {
            resize(rollout.nextOldReplicaSetSizes(sizeOf(set), sizesOf(oldReplicaSets)));
        }
        return true;
    }

    /** Performs one step of the {@code Recreate} strategy: no new pod starts until all old pods have terminated. */
    private boolean rolloutRecreate() {
        Map<String, Integer> zeroSizes = new TreeMap<>();
        activeReplicaSets().stream().filter(oldReplicaSets::contains).forEach(set -> zeroSizes.put(name(set), 0));
        if (!zeroSizes.isEmpty()) {
            resize(zeroSizes);
            return true;
        }
        if (hasOldPods()) {
            return true;
        }
        if (newReplicaSet == null) {
            return createReplicaSet();
        }
        newReplicaSet = resize(newReplicaSet, rollout.replicas());
        return true;
    }

    private boolean hasOldPods() {
        return oldReplicaSets.stream()
                .flatMap(set ->
                        ControlledObjects.controlledBy(pods, set.getMetadata().getUid()).stream())
                .anyMatch(pod -> !PodStates.isTerminal(pod));
    }

    /** Creates the current ReplicaSet. Returns false on a name collision; the next sync tries another name. */
    private boolean createReplicaSet() {
        ReplicaSet desired = desiredReplicaSet();
        ReplicaSet created;
        try {
            created = replicaSets.cacheAndRequeueOwner(deployment, controllerClient.create(desired));
            int size = desired.getSpec().getReplicas();
            if (size > 0) {
                recordEvent(
                        Events.Type.NORMAL,
                        "ScalingReplicaSet",
                        "Scaled up replica set %s from 0 to %d".formatted(name(created), size));
            }
            statusCalculator.onReplicaSetCreated(created);
        } catch (KubernetesClientException e) {
            Optional<ReplicaSet> same = ControllerClient.isAlreadyExists(e) ? findExisting(desired) : Optional.empty();
            if (same.isEmpty()) {
                onCreateFailed(desired, e);
                return false;
            }
            created = same.get();
        }
        newReplicaSet = created;
        revision = RevisionAnnotations.revisionOf(created);
        return true;
    }

    private void onCreateFailed(ReplicaSet desired, KubernetesClientException e) {
        if (ControllerClient.isNamespaceTerminating(e)) {
            return;
        }
        if (ControllerClient.isAlreadyExists(e)) {
            statusCalculator.incrementCollisionCount();
            updateStatus(statusCalculator.calculateStatus(rollout, newReplicaSet, allReplicaSets()));
            return;
        }
        String message = "Failed to create new replica set \"%s\": %s".formatted(name(desired), e.getMessage());
        statusCalculator.onCreateFailed(message);
        updateStatus(statusCalculator.calculateStatus(rollout, newReplicaSet, allReplicaSets()));
        recordEvent(Events.Type.WARNING, "ReplicaSetCreateError", message);
        throw e;
    }

    /**
     * Returns the ReplicaSet with this name if it belongs to this Deployment and template, which happens when the cache
     * is stale.
     */
    private Optional<ReplicaSet> findExisting(ReplicaSet desired) {
        return cluster.api()
                .get(ReplicaSet.class, desired.getMetadata().getNamespace(), name(desired))
                .filter(set -> ControllerRefs.controls(deployment, set)
                        && PodTemplates.equalIgnoreHash(
                                set.getSpec().getTemplate(), desired.getSpec().getTemplate()));
    }

    private ReplicaSet desiredReplicaSet() {
        String hash = PodTemplates.hash(
                cluster.api().toTree(deployment.getSpec().getTemplate()), statusCalculator.collisionCount());
        ReplicaSet set = ReplicaSetFactory.build(deployment, hash);
        int size = isRecreateStrategy()
                ? rollout.replicas()
                : rollout.nextNewReplicaSetSize(
                        new Rollout.ReplicaSetSize(name(set), 0, 0, 0), sizesOf(oldReplicaSets));
        set.getMetadata()
                .setAnnotations(RevisionAnnotations.forNewReplicaSet(
                        deployment, null, RevisionAnnotations.maxRevision(oldReplicaSets) + 1, rollout));
        set.getSpec().setReplicas(size);
        return set;
    }

    /** Distributes a new replica count over the active ReplicaSets. */
    private void scale() {
        List<ReplicaSet> active = activeReplicaSets();
        ReplicaSet set = newReplicaSet;
        if (active.size() <= 1) {
            active.stream()
                    .findFirst()
                    .or(() -> Optional.ofNullable(set))
                    .or(() -> oldReplicaSets.reversed().stream().findFirst())
                    .ifPresent(only -> resize(Map.of(name(only), rollout.replicas())));
        } else if (set != null && isSaturated(set)) {
            Map<String, Integer> zeroSizes = new TreeMap<>();
            active.stream().filter(oldReplicaSets::contains).forEach(each -> zeroSizes.put(name(each), 0));
            resize(zeroSizes);
        } else if (!isRecreateStrategy()) {
            int existing = deployment.getStatus() == null
                    ? 0
                    : orZero(deployment.getStatus().getReplicas());
            resize(rollout.scaleProportionally(sizesOf(active), existing), this::updateReplicas);
        }
    }

    private boolean isSaturated(ReplicaSet set) {
        return set.getSpec().getReplicas() == rollout.replicas()
                && RevisionAnnotations.desiredReplicas(set) == rollout.replicas()
                && sizeOf(set).availableReplicas() == rollout.replicas();
    }

    /** Deletes old ReplicaSets beyond the revision history limit, oldest first. */
    private void cleanUpOldReplicaSets() {
        Integer limit = deployment.getSpec().getRevisionHistoryLimit();
        if (limit == null || limit == NO_REVISION_HISTORY_LIMIT) {
            return;
        }
        oldReplicaSets.stream()
                .filter(set -> set.getMetadata().getDeletionTimestamp() == null)
                .sorted(Comparator.comparingLong(RevisionAnnotations::revisionOf))
                .limit(Math.max(0, oldReplicaSets.size() - limit))
                .filter(DeploymentSync::isScaledToZero)
                .forEach(controllerClient::delete);
    }

    private static boolean isScaledToZero(ReplicaSet set) {
        return set.getSpec().getReplicas() == 0
                && set.getStatus() != null
                && orZero(set.getStatus().getReplicas()) == 0
                && set.getMetadata().getGeneration().equals(set.getStatus().getObservedGeneration());
    }

    private void resize(Map<String, Integer> sizes) {
        resize(sizes, this::resize);
    }

    private void resize(Map<String, Integer> sizes, BiFunction<ReplicaSet, Integer, ReplicaSet> resize) {
        UnaryOperator<ReplicaSet> resized = set -> {
            Integer size = sizes.get(name(set));
            return size == null ? set : resize.apply(set, size);
        };
        if (newReplicaSet != null) {
            newReplicaSet = resized.apply(newReplicaSet);
        }
        oldReplicaSets.replaceAll(resized);
    }

    /** A ReplicaSet that keeps its size keeps its annotations, unless they would make the Deployment look scaled forever. */
    private ReplicaSet resize(ReplicaSet set, int size) {
        return set.getSpec().getReplicas() == size && !hasStaleDesiredReplicas(set) ? set : updateReplicas(set, size);
    }

    private ReplicaSet updateReplicas(ReplicaSet set, int size) {
        int before = set.getSpec().getReplicas();
        Map<String, String> annotations = RevisionAnnotations.withReplicaAnnotations(set, rollout);
        if (before == size && annotations.equals(RevisionAnnotations.copyAnnotations(set))) {
            return set;
        }
        ReplicaSet resized = updateReplicaSet(new ReplicaSetBuilder(set)
                .editMetadata()
                .withAnnotations(annotations)
                .endMetadata()
                .editSpec()
                .withReplicas(size)
                .endSpec()
                .build());
        if (before != size) {
            recordEvent(
                    Events.Type.NORMAL,
                    "ScalingReplicaSet",
                    "Scaled %s replica set %s from %d to %d"
                            .formatted(size > before ? "up" : "down", name(set), before, size));
        }
        return resized;
    }

    private ReplicaSet updateReplicaSet(ReplicaSet set) {
        return replicaSets.cacheAndRequeueOwner(deployment, controllerClient.replace(set));
    }

    private void updateStatus(DeploymentStatus status) {
        Map<String, String> annotations = RevisionAnnotations.copyAnnotations(deployment);
        if (revision > 0) {
            annotations.put(RevisionAnnotations.REVISION_ANNOTATION, Long.toString(revision));
        }
        if (!status.equals(deployment.getStatus())
                || !annotations.equals(RevisionAnnotations.copyAnnotations(deployment))) {
            replicaSets.replaceStatus(new DeploymentBuilder(deployment)
                    .editMetadata()
                    .withAnnotations(annotations)
                    .endMetadata()
                    .withStatus(status)
                    .build());
        }
    }

    private void recordEvent(Events.Type type, String reason, String message) {
        cluster.events().from(DeploymentController.NAME).record(deployment, type, reason, message);
    }

    /** Returns all ReplicaSets, oldest first. */
    private List<ReplicaSet> allReplicaSets() {
        List<ReplicaSet> all = new ArrayList<>(oldReplicaSets);
        if (newReplicaSet != null) {
            all.add(newReplicaSet);
        }
        all.sort(OLDEST_FIRST);
        return all;
    }

    private List<ReplicaSet> activeReplicaSets() {
        return allReplicaSets().stream()
                .filter(set -> set.getSpec().getReplicas() > 0)
                .toList();
    }

    private static List<Rollout.ReplicaSetSize> sizesOf(List<ReplicaSet> sets) {
        return sets.stream().map(DeploymentSync::sizeOf).toList();
    }

    /**
     * Returns a ReplicaSet's counts. Pods that it is about to delete do not count as available, although its status
     * still includes them.
     */
    private static Rollout.ReplicaSetSize sizeOf(ReplicaSet set) {
        int size = set.getSpec().getReplicas();
        int available = set.getStatus() == null ? 0 : orZero(set.getStatus().getAvailableReplicas());
        return new Rollout.ReplicaSetSize(
                name(set), size, Math.min(size, available), RevisionAnnotations.maxReplicas(set));
    }

    private static String name(ReplicaSet set) {
        return set.getMetadata().getName();
    }
}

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
    private static final int NO_LIMIT = Integer.MAX_VALUE;

    private final Cluster cluster;
    private final ControllerClient controllerClient;
    private final Deployment deployment;
    private final ControlledObjects<Deployment, ReplicaSet> sets;
    private final Cache<Pod> pods;
    private final Rollout rollout;
    private final Instant now;
    private final DeploymentStatusCalculator report;

    /** The ReplicaSet with the Deployment's current template. */
    private @Nullable ReplicaSet current;

    /** The old ReplicaSets, oldest first. */
    private final List<ReplicaSet> old;

    private long revision;

    DeploymentSync(
            Cluster cluster, Deployment deployment, ControlledObjects<Deployment, ReplicaSet> sets, Cache<Pod> pods) {
        this.cluster = cluster;
        this.controllerClient = new ControllerClient(cluster.api());
        this.deployment = deployment;
        this.sets = sets;
        this.pods = pods;
        this.rollout = Rollout.of(deployment);
        this.now = cluster.now();
        this.report = new DeploymentStatusCalculator(deployment, now);
        this.revision = RevisionAnnotations.of(deployment);
        this.old = new ArrayList<>(sets.of(deployment));
        old.sort(OLDEST_FIRST);
        this.current = old.stream()
                .filter(set -> PodTemplates.areSame(
                        set.getSpec().getTemplate(), deployment.getSpec().getTemplate()))
                .findFirst()
                .orElse(null);
        old.remove(current);
    }

    Result sync() {
        if (selectsEverything()) {
            String message = "This deployment is selecting all pods. A non-empty selector is required.";
            record(Events.Type.WARNING, "SelectingAll", message);
            return Result.done();
        }
        if (deployment.getMetadata().getDeletionTimestamp() != null) {
            write(report.count(rollout, current, all()));
            return Result.done();
        }
        report.updatePausedCondition();
        refresh();
        boolean paused = Boolean.TRUE.equals(deployment.getSpec().getPaused());
        if (paused || isBeingScaled()) {
            scale();
            if (paused) {
                cleanUp();
            }
            write(report.count(rollout, current, all()));
            return Result.done();
        }
        if (!(isRecreated() ? recreate() : roll())) {
            return Result.done();
        }
        DeploymentStatus status = report.withProgress(rollout, current, all());
        if (current != null && report.isComplete(status) && !(isRecreated() && haveOldPods())) {
            cleanUp();
        }
        write(status);
        return report.deadline()
                .map(end -> Result.requeueAfter(Duration.between(now, end.plusSeconds(1))))
                .orElse(Result.done());
    }

    private boolean selectsEverything() {
        LabelSelector selector = deployment.getSpec().getSelector();
        return selector.getMatchExpressions().isEmpty()
                && (selector.getMatchLabels() == null
                        || selector.getMatchLabels().isEmpty());
    }

    private boolean isRecreated() {
        return "Recreate".equals(deployment.getSpec().getStrategy().getType());
    }

    private boolean isBeingScaled() {
        return all().stream().anyMatch(this::isSizedForOtherReplicas);
    }

    private boolean isSizedForOtherReplicas(ReplicaSet set) {
        int desired = RevisionAnnotations.desired(set);
        return set.getSpec().getReplicas() > 0 && desired >= 0 && desired != rollout.replicas();
    }

    /** Gives the current ReplicaSet the newest revision and the fields that it inherits from the Deployment. */
    private void refresh() {
        ReplicaSet set = current;
        if (set == null) {
            return;
        }
        Map<String, String> annotations =
                RevisionAnnotations.ofCurrent(deployment, set, RevisionAnnotations.latest(old) + 1, rollout);
        int minReady = orZero(deployment.getSpec().getMinReadySeconds());
        if (!annotations.equals(RevisionAnnotations.annotations(set))
                || minReady != orZero(set.getSpec().getMinReadySeconds())) {
            set = replace(new ReplicaSetBuilder(set)
                    .editMetadata()
                    .withAnnotations(annotations)
                    .endMetadata()
                    .editSpec()
                    .withMinReadySeconds(minReady)
                    .endSpec()
                    .build());
            current = set;
        }
        revision = RevisionAnnotations.of(set);
        report.onReplicaSetFound(set);
    }

    /** Performs one step of a rolling update. Returns whether the status still needs to be written. */
    private boolean roll() {
        if (current == null) {
            return create();
        }
        ReplicaSet set = current;
        int size = rollout.grown(part(set), parts(old));
        if (size != set.getSpec().getReplicas()) {
            current = resize(set, size);
        } else {
            resize(rollout.shrunk(part(set), parts(old)));
        }
        return true;
    }

    /** Performs one step of the {@code Recreate} strategy: no new pod starts until all old pods have terminated. */
    private boolean recreate() {
        Map<String, Integer> none = new TreeMap<>();
        active().stream().filter(old::contains).forEach(set -> none.put(name(set), 0));
        if (!none.isEmpty()) {
            resize(none);
            return true;
        }
        if (haveOldPods()) {
            return true;
        }
        if (current == null) {
            return create();
        }
        current = resize(current, rollout.replicas());
        return true;
    }

    private boolean haveOldPods() {
        return old.stream()
                .flatMap(set ->
                        ControlledObjects.controlledBy(pods, set.getMetadata().getUid()).stream())
                .anyMatch(pod -> !PodStates.isTerminal(pod));
    }

    /** Creates the current ReplicaSet. Returns false on a name collision; the next sync tries another name. */
    private boolean create() {
        ReplicaSet desired = desiredReplicaSet();
        ReplicaSet created;
        try {
            created = sets.recordWrite(deployment, controllerClient.create(desired));
            int size = desired.getSpec().getReplicas();
            if (size > 0) {
                record(
                        Events.Type.NORMAL,
                        "ScalingReplicaSet",
                        "Scaled up replica set %s from 0 to %d".formatted(name(created), size));
            }
            report.onReplicaSetCreated(created);
        } catch (KubernetesClientException e) {
            Optional<ReplicaSet> same = ControllerClient.isAlreadyExists(e) ? findExisting(desired) : Optional.empty();
            if (same.isEmpty()) {
                notCreated(desired, e);
                return false;
            }
            created = same.get();
        }
        current = created;
        revision = RevisionAnnotations.of(created);
        return true;
    }

    private void notCreated(ReplicaSet desired, KubernetesClientException e) {
        if (ControllerClient.isNamespaceTerminating(e)) {
            return;
        }
        if (ControllerClient.isAlreadyExists(e)) {
            report.countCollision();
            write(report.count(rollout, current, all()));
            return;
        }
        String message = "Failed to create new replica set \"%s\": %s".formatted(name(desired), e.getMessage());
        report.notCreated(message);
        write(report.count(rollout, current, all()));
        record(Events.Type.WARNING, "ReplicaSetCreateError", message);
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
                        && PodTemplates.areSame(
                                set.getSpec().getTemplate(), desired.getSpec().getTemplate()));
    }

    private ReplicaSet desiredReplicaSet() {
        String hash =
                PodTemplates.hash(cluster.api().toTree(deployment.getSpec().getTemplate()), report.collisions());
        ReplicaSet set = NewReplicaSet.of(deployment, hash);
        int size = isRecreated()
                ? rollout.replicas()
                : rollout.grown(new Rollout.ReplicaSetSize(name(set), 0, 0, 0), parts(old));
        set.getMetadata()
                .setAnnotations(
                        RevisionAnnotations.ofCurrent(deployment, null, RevisionAnnotations.latest(old) + 1, rollout));
        set.getSpec().setReplicas(size);
        return set;
    }

    /** Distributes a new replica count over the active ReplicaSets. */
    private void scale() {
        List<ReplicaSet> active = active();
        ReplicaSet set = current;
        if (active.size() <= 1) {
            active.stream()
                    .findFirst()
                    .or(() -> Optional.ofNullable(set))
                    .or(() -> old.reversed().stream().findFirst())
                    .ifPresent(only -> resize(Map.of(name(only), rollout.replicas())));
        } else if (set != null && isSaturated(set)) {
            Map<String, Integer> none = new TreeMap<>();
            active.stream().filter(old::contains).forEach(each -> none.put(name(each), 0));
            resize(none);
        } else if (!isRecreated()) {
            int existing = deployment.getStatus() == null
                    ? 0
                    : orZero(deployment.getStatus().getReplicas());
            resize(rollout.spread(parts(active), existing), this::writeSize);
        }
    }

    private boolean isSaturated(ReplicaSet set) {
        return set.getSpec().getReplicas() == rollout.replicas()
                && RevisionAnnotations.desired(set) == rollout.replicas()
                && part(set).available() == rollout.replicas();
    }

    /** Deletes old ReplicaSets beyond the revision history limit, oldest first. */
    private void cleanUp() {
        Integer limit = deployment.getSpec().getRevisionHistoryLimit();
        if (limit == null || limit == NO_LIMIT) {
            return;
        }
        old.stream()
                .filter(set -> set.getMetadata().getDeletionTimestamp() == null)
                .sorted(Comparator.comparingLong(RevisionAnnotations::of))
                .limit(Math.max(0, old.size() - limit))
                .filter(DeploymentSync::isEmpty)
                .forEach(controllerClient::delete);
    }

    private static boolean isEmpty(ReplicaSet set) {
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
        if (current != null) {
            current = resized.apply(current);
        }
        old.replaceAll(resized);
    }

    /** A ReplicaSet that keeps its size keeps its annotations, unless they would make the Deployment look scaled forever. */
    private ReplicaSet resize(ReplicaSet set, int size) {
        return set.getSpec().getReplicas() == size && !isSizedForOtherReplicas(set) ? set : writeSize(set, size);
    }

    private ReplicaSet writeSize(ReplicaSet set, int size) {
        int before = set.getSpec().getReplicas();
        Map<String, String> annotations = RevisionAnnotations.withReplicaAnnotations(set, rollout);
        if (before == size && annotations.equals(RevisionAnnotations.annotations(set))) {
            return set;
        }
        ReplicaSet resized = replace(new ReplicaSetBuilder(set)
                .editMetadata()
                .withAnnotations(annotations)
                .endMetadata()
                .editSpec()
                .withReplicas(size)
                .endSpec()
                .build());
        if (before != size) {
            record(
                    Events.Type.NORMAL,
                    "ScalingReplicaSet",
                    "Scaled %s replica set %s from %d to %d"
                            .formatted(size > before ? "up" : "down", name(set), before, size));
        }
        return resized;
    }

    private ReplicaSet replace(ReplicaSet set) {
        return sets.recordWrite(deployment, controllerClient.replace(set));
    }

    private void write(DeploymentStatus status) {
        Map<String, String> annotations = RevisionAnnotations.annotations(deployment);
        if (revision > 0) {
            annotations.put(RevisionAnnotations.REVISION, Long.toString(revision));
        }
        if (!status.equals(deployment.getStatus())
                || !annotations.equals(RevisionAnnotations.annotations(deployment))) {
            sets.replaceStatus(new DeploymentBuilder(deployment)
                    .editMetadata()
                    .withAnnotations(annotations)
                    .endMetadata()
                    .withStatus(status)
                    .build());
        }
    }

    private void record(Events.Type type, String reason, String message) {
        cluster.events().from(DeploymentController.NAME).record(deployment, type, reason, message);
    }

    /** Returns all ReplicaSets, oldest first. */
    private List<ReplicaSet> all() {
        List<ReplicaSet> all = new ArrayList<>(old);
        if (current != null) {
            all.add(current);
        }
        all.sort(OLDEST_FIRST);
        return all;
    }

    private List<ReplicaSet> active() {
        return all().stream().filter(set -> set.getSpec().getReplicas() > 0).toList();
    }

    private static List<Rollout.ReplicaSetSize> parts(List<ReplicaSet> sets) {
        return sets.stream().map(DeploymentSync::part).toList();
    }

    /**
     * Returns a ReplicaSet's counts. Pods that it is about to delete do not count as available, although its status
     * still includes them.
     */
    private static Rollout.ReplicaSetSize part(ReplicaSet set) {
        int size = set.getSpec().getReplicas();
        int available = set.getStatus() == null ? 0 : orZero(set.getStatus().getAvailableReplicas());
        return new Rollout.ReplicaSetSize(
                name(set), size, Math.min(size, available), RevisionAnnotations.maxReplicas(set));
    }

    private static String name(ReplicaSet set) {
        return set.getMetadata().getName();
    }
}

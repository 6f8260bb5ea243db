package io.davit.controllers.workloads.statefulsets;

import static io.davit.controllers.workloads.ReplicaCounts.nullIfZero;
import static io.davit.controllers.workloads.ReplicaCounts.orZero;

import io.davit.controllers.workloads.PodStates;
import io.davit.controllers.workloads.revisions.ControllerHistory;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller.Result;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSetSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSetStatus;
import io.fabric8.kubernetes.api.model.apps.StatefulSetStatusBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/** One sync of a StatefulSet: does what is possible now, and leaves the rest until its pods change. */
final class StatefulSetSync {

    private final StatefulSet set;
    private final StatefulSetSpec spec;
    private final ControllerHistory<StatefulSet> history;
    private final StatefulPodControl podControl;
    private final Instant now;
    private final int startOrdinal;
    private final int endOrdinal;

    /** The pods by ordinal. */
    private final TreeMap<Integer, Pod> podsByOrdinal = new TreeMap<>();

    private final ControllerHistory.Revisions revisions;
    private String currentRevision;

    StatefulSetSync(
            Cluster cluster,
            StatefulSet set,
            Collection<Pod> podsByOrdinal,
            ControllerHistory<StatefulSet> history,
            StatefulPodControl podControl) {
        this.set = set;
        this.spec = set.getSpec();
        this.history = history;
        this.podControl = podControl;
        this.now = cluster.now();
        this.startOrdinal =
                spec.getOrdinals() == null ? 0 : orZero(spec.getOrdinals().getStart());
        this.endOrdinal = startOrdinal + spec.getReplicas();
        podsByOrdinal.stream()
                .filter(pod -> PodIdentity.ordinal(set, pod) >= 0)
                .forEach(pod -> this.podsByOrdinal.put(PodIdentity.ordinal(set, pod), pod));
        this.revisions = history.syncRevisions(set, orZero(status().getCollisionCount()));
        this.currentRevision = Optional.ofNullable(status().getCurrentRevision())
                .filter(name -> revisions.findByName(name).isPresent())
                .orElseGet(this::updateRevisionName);
    }

    private StatefulSetStatus status() {
        return set.getStatus() == null ? new StatefulSetStatus() : set.getStatus();
    }

    private String updateRevisionName() {
        return revisions.updateRevision().getMetadata().getName();
    }

    Result sync() {
        podsByOrdinal
                .subMap(startOrdinal, endOrdinal)
                .forEach((ordinal, pod) -> podControl.restoreIdentityLabels(set, ordinal, pod));
        applyRetentionPolicy(podsByOrdinal.subMap(startOrdinal, endOrdinal), false);
        if (createMissingPods() && deleteCondemnedPods() && isRollingUpdate()) {
            performRollingUpdate();
        }
        updateStatus();
        return podsByOrdinal.values().stream()
                .flatMap(pod -> PodStates.availableAt(pod, orZero(spec.getMinReadySeconds())).stream())
                .filter(time -> time.isAfter(now))
                .min(Comparator.naturalOrder())
                .map(time -> Result.requeueAfter(Duration.between(now, time)))
                .orElse(Result.done());
    }

    private boolean isOrderedReady() {
        return !"Parallel".equals(spec.getPodManagementPolicy());
    }

    private boolean isRollingUpdate() {
        return !"OnDelete".equals(spec.getUpdateStrategy().getType());
    }

    private int partition() {
        return spec.getUpdateStrategy().getRollingUpdate() == null
                ? 0
                : orZero(spec.getUpdateStrategy().getRollingUpdate().getPartition());
    }

    /** Creates the missing pods, lowest ordinal first. Returns false if the next step has to wait. */
    private boolean createMissingPods() {
        boolean complete = true;
        for (int ordinal = startOrdinal; ordinal < endOrdinal; ordinal++) {
            Pod pod = podsByOrdinal.get(ordinal);
            if (pod == null) {
                createPod(ordinal);
                complete &= podsByOrdinal.containsKey(ordinal);
            } else if (PodStates.isTerminal(pod) && !podControl.isDeleted(pod)) {
                podControl.deletePod(set, pod);
            } else if (isAvailable(pod)) {
                continue;
            } else if (PodStates.phase(pod).equals("Pending") && !podControl.isDeleted(pod)) {
                podControl.createClaims(set, pod, PodIdentity.buildPvcs(set, ordinal));
            }
            if (isOrderedReady()) {
                return false;
            }
        }
        return complete;
    }

    private void createPod(int ordinal) {
        // Without a partition, pods that the rolling update has not reached keep their revision.
        int retained = spec.getUpdateStrategy().getRollingUpdate() == null
                ? orZero(status().getCurrentReplicas())
                : partition();
        String name = ordinal < startOrdinal + retained && isRollingUpdate() ? currentRevision : updateRevisionName();
        ControllerRevision revision = revisions.findByName(name).orElse(revisions.updateRevision());
        Pod pod = PodIdentity.buildPod(
                set,
                history.templateOf(revision),
                ordinal,
                revision.getMetadata().getName());
        podControl
                .createPod(set, pod, PodIdentity.buildPvcs(set, ordinal))
                .ifPresent(created -> podsByOrdinal.put(ordinal, created));
    }

    /** Deletes the pods outside the range of ordinals, the highest first. In order, an unavailable one waits until all below it are available. */
    private boolean deleteCondemnedPods() {
        TreeMap<Integer, Pod> outside = new TreeMap<>(podsByOrdinal);
        outside.subMap(startOrdinal, endOrdinal).clear();
        applyRetentionPolicy(outside, true);
        List<Pod> condemned = List.copyOf(outside.descendingMap().values());
        if (!isOrderedReady() || condemned.isEmpty()) {
            condemned.stream().filter(pod -> !podControl.isDeleted(pod)).forEach(pod -> podControl.deletePod(set, pod));
            return true;
        }
        Pod highest = condemned.getFirst();
        if (!podControl.isDeleted(highest)
                && (isAvailable(highest) || condemned.stream().skip(1).allMatch(this::isAvailable))) {
            podControl.deletePod(set, highest);
        }
        return false;
    }

    /** Deletes the pod with the highest ordinal that has an old revision, once those above it are healthy. */
    private void performRollingUpdate() {
        for (int ordinal = endOrdinal - 1; ordinal >= startOrdinal + partition(); ordinal--) {
            Pod pod = podsByOrdinal.get(ordinal);
            if (pod == null) {
                return;
            }
            if (!updateRevisionName().equals(revisionOf(pod)) && !podControl.isDeleted(pod)) {
                podControl.deletePod(set, pod);
                return;
            }
            if (!isAvailable(pod)) {
                return;
            }
        }
    }

    private boolean isAvailable(Pod pod) {
        return !podControl.isDeleted(pod) && isReadyForMinSeconds(pod);
    }

    /** Whether the pod has been ready for {@code minReadySeconds}, even if it is terminating. */
    private boolean isReadyForMinSeconds(Pod pod) {
        return PodStates.phase(pod).equals("Running")
                && PodStates.availableAt(pod, orZero(spec.getMinReadySeconds()))
                        .filter(time -> !time.isAfter(now))
                        .isPresent();
    }

    private static String revisionOf(Pod pod) {
        return Objects.requireNonNullElse(pod.getMetadata().getLabels().get(PodIdentity.REVISION_LABEL), "");
    }

    /** Sets the owner of each pod's PVCs to the StatefulSet, the condemned pod or none. */
    private void applyRetentionPolicy(Map<Integer, Pod> byOrdinal, boolean condemned) {
        var policy = spec.getPersistentVolumeClaimRetentionPolicy();
        if (policy == null || spec.getVolumeClaimTemplates().isEmpty()) {
            return;
        }
        boolean withSet = "Delete".equals(policy.getWhenDeleted());
        boolean withPod = "Delete".equals(policy.getWhenScaled());
        byOrdinal.forEach((ordinal, pod) -> {
            Optional<HasMetadata> owner = condemned && withPod ? Optional.of(pod) : Optional.empty();
            podControl.updateClaimOwners(
                    set, ordinal, pod, owner.or(() -> withSet ? Optional.of(set) : Optional.empty()));
        });
    }

    private void updateStatus() {
        long ready = countPods(pod -> PodStates.phase(pod).equals("Running") && PodStates.isReady(pod));
        long updated =
                countPods(pod -> !podControl.isDeleted(pod) && revisionOf(pod).equals(updateRevisionName()));
        if (isRollingUpdate()
                && updated == podsByOrdinal.size()
                && ready == podsByOrdinal.size()
                && podsByOrdinal.size() == spec.getReplicas()) {
            currentRevision = updateRevisionName();
        }
        StatefulSetStatus status = new StatefulSetStatusBuilder(status())
                .withObservedGeneration(set.getMetadata().getGeneration())
                .withReplicas(podsByOrdinal.size())
                .withReadyReplicas(nullIfZero((int) ready))
                .withAvailableReplicas((int) countPods(this::isReadyForMinSeconds))
                .withCurrentReplicas(nullIfZero((int) countPods(
                        pod -> !podControl.isDeleted(pod) && revisionOf(pod).equals(currentRevision))))
                .withUpdatedReplicas(nullIfZero((int) updated))
                .withCurrentRevision(currentRevision)
                .withUpdateRevision(updateRevisionName())
                .withCollisionCount(revisions.collisionCount())
                .build();
        if (!status.equals(set.getStatus())) {
            podControl.replaceStatus(
                    new StatefulSetBuilder(set).withStatus(status).build());
        }
        TreeSet<String> used = new TreeSet<>();
        used.add(currentRevision);
        podsByOrdinal.values().forEach(pod -> used.add(revisionOf(pod)));
        history.truncateHistory(revisions, used, Objects.requireNonNullElse(spec.getRevisionHistoryLimit(), 10));
    }

    private long countPods(Predicate<Pod> condition) {
        return podsByOrdinal.values().stream().filter(condition).count();
    }
}

package io.davit.controllers.workloads.daemonsets;

import static io.davit.controllers.workloads.Amounts.orNull;
import static io.davit.controllers.workloads.Amounts.orZero;

import io.davit.controllers.workloads.Amounts;
import io.davit.controllers.workloads.Dependents;
import io.davit.controllers.workloads.Owners;
import io.davit.controllers.workloads.PodMaker;
import io.davit.controllers.workloads.Pods;
import io.davit.controllers.workloads.revisions.History;
import io.davit.operator.runtime.api.Unreadable;
import io.davit.operator.runtime.controller.Cluster;
import io.davit.operator.runtime.controller.Controller.Next;
import io.davit.operator.runtime.event.EventRecorder;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.DaemonSetBuilder;
import io.fabric8.kubernetes.api.model.apps.DaemonSetStatus;
import io.fabric8.kubernetes.api.model.apps.DaemonSetStatusBuilder;
import io.fabric8.kubernetes.api.model.apps.DaemonSetUpdateStrategy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** One look at a DaemonSet, node by node. */
final class DaemonStep {

    private static final Comparator<Pod> OLDEST_FIRST = Comparator.comparing(
                    (Pod pod) -> pod.getMetadata().getCreationTimestamp())
            .thenComparing(pod -> pod.getMetadata().getName());
    private static final int MOST_AT_ONCE = 250;

    private final Cluster cluster;
    private final DaemonSet set;
    private final Dependents<DaemonSet, Pod> pods;
    private final History<DaemonSet> history;
    private final PodMaker<DaemonSet> maker;
    private final Instant now;
    private final History.Present revisions;
    private final List<Node> nodes;
    private List<Place> places;
    private final List<Pod> wanted = new ArrayList<>();
    private final List<Pod> unwanted = new ArrayList<>();

    DaemonStep(
            Cluster cluster,
            DaemonSet set,
            List<Node> nodes,
            Dependents<DaemonSet, Pod> pods,
            History<DaemonSet> history,
            PodMaker<DaemonSet> maker) {
        this.cluster = cluster;
        this.set = set;
        this.pods = pods;
        this.history = history;
        this.maker = maker;
        this.now = cluster.now();
        this.revisions = history.of(set, orZero(status().getCollisionCount()));
        this.nodes = nodes;
        this.places = places();
    }

    /**
     * A node.
     *
     * @param pods of this set on it, the oldest first, without those that are being deleted
     */
    private record Place(String node, boolean selected, boolean mayStay, List<Pod> pods) {}

    private List<Place> places() {
        List<Pod> all = pods.of(set).stream()
                .filter(pod -> !pods.isDeleted(pod))
                .sorted(OLDEST_FIRST)
                .toList();
        // The taints of an unreadable node may be missing, so its pods are neither created nor deleted.
        return nodes.stream()
                .filter(node -> Unreadable.of(node).isEmpty())
                .map(node -> {
                    String name = node.getMetadata().getName();
                    return new Place(
                            name,
                            DaemonPod.belongs(set, node),
                            DaemonPod.mayStay(set, node),
                            all.stream()
                                    .filter(pod -> DaemonPod.node(pod).equals(name))
                                    .toList());
                })
                .toList();
    }

    private DaemonSetStatus status() {
        return set.getStatus() == null ? new DaemonSetStatus() : set.getStatus();
    }

    Next take() {
        if (set.getMetadata().getDeletionTimestamp() == null) {
            places.forEach(this::keep);
            if (wanted.isEmpty() && unwanted.isEmpty() && isRolling()) {
                roll();
            }
            maker.delete(set, unwanted.stream().limit(MOST_AT_ONCE).toList());
            maker.create(set, wanted.stream().limit(MOST_AT_ONCE).toList());
            places = places();
        }
        report();
        return places.stream()
                .flatMap(place -> place.pods().stream())
                .flatMap(pod -> Pods.availableFrom(pod, orZero(set.getSpec().getMinReadySeconds())).stream())
                .filter(time -> time.isAfter(now))
                .min(Comparator.naturalOrder())
                .map(time -> Next.after(Duration.between(now, time)))
                .orElse(Next.change());
    }

    private void keep(Place place) {
        if (!place.selected() && !place.mayStay()) {
            unwanted.addAll(place.pods());
            return;
        }
        for (Pod pod : place.pods()) {
            if (Pods.hasEnded(pod)) {
                boolean failed = Pods.phase(pod).equals("Failed");
                String name = set.getMetadata().getNamespace() + "/"
                        + pod.getMetadata().getName();
                cluster.events()
                        .record(
                                set,
                                DaemonSets.SOURCE,
                                failed ? EventRecorder.Type.Warning : EventRecorder.Type.Normal,
                                failed ? "FailedDaemonPod" : "SucceededDaemonPod",
                                "Found %s daemon pod %s on node %s, will try to %s it"
                                        .formatted(
                                                failed ? "failed" : "succeeded",
                                                name,
                                                place.node(),
                                                failed ? "kill" : "delete"));
                unwanted.add(pod);
            }
        }
        if (place.selected() && place.pods().isEmpty()) {
            wanted.add(DaemonPod.make(set, place.node(), hash()));
        }
        // The oldest of each revision stays: while one replaces the other there are two.
        place.pods().stream().filter(this::isUpdated).skip(1).forEach(unwanted::add);
        place.pods().stream().filter(pod -> !isUpdated(pod)).skip(1).forEach(unwanted::add);
    }

    private boolean isRolling() {
        return !"OnDelete".equals(set.getSpec().getUpdateStrategy().getType());
    }

    /** Replaces pods of older revisions, as many at once as may be missing, or be there twice. */
    private void roll() {
        List<Place> selected = places.stream().filter(Place::selected).toList();
        DaemonSetUpdateStrategy strategy = set.getSpec().getUpdateStrategy();
        int surge = strategy.getRollingUpdate() == null
                ? 0
                : Amounts.share(strategy.getRollingUpdate().getMaxSurge(), selected.size(), true);
        int unavailable = strategy.getRollingUpdate() == null
                ? 1
                : Amounts.share(strategy.getRollingUpdate().getMaxUnavailable(), selected.size(), true);
        int busy = (int) selected.stream()
                .filter(place -> surge > 0
                        ? place.pods().size() > 1
                        : place.pods().stream().noneMatch(this::isAvailable))
                .count();
        int budget = Math.max(0, (surge > 0 ? surge : unavailable) - busy);
        for (Place place : selected) {
            Optional<Pod> old =
                    place.pods().stream().filter(pod -> !isUpdated(pod)).findFirst();
            Optional<Pod> fresh = place.pods().stream().filter(this::isUpdated).findFirst();
            if (old.isEmpty()) {
                continue;
            }
            boolean works = isAvailable(old.get());
            if (fresh.isPresent()) {
                if (isAvailable(fresh.get()) || !works) {
                    unwanted.add(old.get());
                }
            } else if (!works || budget-- > 0) {
                if (surge > 0) {
                    wanted.add(DaemonPod.make(set, place.node(), hash()));
                } else {
                    unwanted.add(old.get());
                }
            }
        }
    }

    private String hash() {
        return History.hash(revisions.update());
    }

    private boolean isUpdated(Pod pod) {
        return hash().equals(pod.getMetadata().getLabels().get(DaemonPod.REVISION));
    }

    private boolean isAvailable(Pod pod) {
        return Pods.availableFrom(pod, orZero(set.getSpec().getMinReadySeconds()))
                .filter(time -> !time.isAfter(now))
                .isPresent();
    }

    private void report() {
        int desired = (int) places.stream().filter(Place::selected).count();
        int available = count(this::isAvailable);
        DaemonSetStatus status = new DaemonSetStatusBuilder(status())
                .withObservedGeneration(set.getMetadata().getGeneration())
                .withDesiredNumberScheduled(desired)
                .withCurrentNumberScheduled(count(pod -> true))
                .withNumberMisscheduled((int) places.stream()
                        .filter(place -> !place.selected() && !place.pods().isEmpty())
                        .count())
                .withNumberReady(count(Pods::isReady))
                .withUpdatedNumberScheduled(orNull(count(this::isUpdated)))
                .withNumberAvailable(orNull(available))
                .withNumberUnavailable(orNull(desired - available))
                .withCollisionCount(orNull(revisions.collisions()))
                .build();
        if (!status.equals(set.getStatus())) {
            pods.replaceStatus(new DaemonSetBuilder(set).withStatus(status).build());
        }
        TreeSet<String> used = new TreeSet<>();
        Stream<String> hashes = places.stream()
                .flatMap(place -> place.pods().stream())
                .map(pod -> Objects.toString(pod.getMetadata().getLabels().get(DaemonPod.REVISION), ""));
        hashes.forEach(hash -> used.add(Owners.revisionName(set, hash)));
        history.cleanUp(
                revisions, used, Objects.requireNonNullElse(set.getSpec().getRevisionHistoryLimit(), 10));
    }

    /** The selected nodes with such a pod. */
    private int count(Predicate<Pod> condition) {
        return (int) places.stream()
                .filter(place -> place.selected() && place.pods().stream().anyMatch(condition))
                .count();
    }
}

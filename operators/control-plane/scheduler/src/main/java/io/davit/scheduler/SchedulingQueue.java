package io.davit.scheduler;

import io.davit.operator.cache.Key;
import io.davit.operator.controller.Cluster;
import io.davit.scheduler.cluster.AffinityTerms;
import io.davit.scheduler.cluster.PvcReference;
import io.davit.scheduler.plugin.devices.PodResourceClaims;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Holds unschedulable pods. They are retried with backoff after a cluster change that may help, or after five minutes.
 */
final class SchedulingQueue {

    private static final Duration LONGEST_WAIT = Duration.ofMinutes(5);

    private final Cluster cluster;
    private final Duration firstPause;
    private final Duration longestPause;
    private final Map<Key, Try> tries = new HashMap<>();

    /** Pods in a scheduling cycle. */
    private final Map<Key, Pod> deciding = new HashMap<>();

    /** In-flight pods for which the cluster changed during the cycle, so that the decision may be stale. */
    private final Set<Key> helped = new HashSet<>();

    /**
     * @param count the number of attempts
     * @param again the time of the next attempt, unless a cluster change triggers it earlier
     */
    private record Try(Pod pod, int count, Instant at, Instant again) {

        String uid() {
            return pod.getMetadata().getUid();
        }

        Try sooner(Instant time) {
            return new Try(pod, count, at, time);
        }
    }

    SchedulingQueue(Cluster cluster, Duration firstPause, Duration longestPause) {
        this.cluster = cluster;
        this.firstPause = firstPause;
        this.longestPause = longestPause;
    }

    synchronized boolean isDue(Pod pod) {
        Try last = tries.get(Key.of(pod));
        return last == null
                || !last.uid().equals(pod.getMetadata().getUid())
                || generation(last.pod()) != generation(pod)
                || !last.again().isAfter(cluster.now());
    }

    synchronized Duration pause(Pod pod) {
        Try last = tries.get(Key.of(pod));
        Duration left = last == null ? Duration.ZERO : Duration.between(cluster.now(), last.again());
        return left.isNegative() ? Duration.ZERO : left;
    }

    /** Marks the pod as in flight. Any later cluster change is either seen by the decision or triggers a retry. */
    synchronized void begin(Pod pod) {
        deciding.put(Key.of(pod), pod);
    }

    synchronized void end(Pod pod) {
        deciding.remove(Key.of(pod));
        helped.remove(Key.of(pod));
    }

    /**
     * Records a failed attempt.
     *
     * @param hopeful whether a retry may succeed without a cluster change
     */
    synchronized void failed(Pod pod, boolean hopeful) {
        Key key = Key.of(pod);
        Try last = tries.get(key);
        int count = last != null && last.uid().equals(pod.getMetadata().getUid()) ? last.count() + 1 : 1;
        Try failed = new Try(pod, count, cluster.now(), cluster.now().plus(LONGEST_WAIT));
        tries.put(key, hopeful || helped.contains(key) ? failed.sooner(afterPause(failed)) : failed);
    }

    /** Records that the pod only waits for its PVCs or ResourceClaims. */
    synchronized void waitsForClaims(Pod pod) {
        Key key = Key.of(pod);
        tries.put(key, new Try(pod, 0, cluster.now(), cluster.now()));
        if (helped.contains(key)) {
            cluster.enqueue(key);
        }
    }

    synchronized void forget(Key key) {
        tries.remove(key);
    }

    /** Requeues pods because capacity may have become available. */
    void roomChanged() {
        wake(pod -> true);
    }

    /** Requeues pods with pod affinity, because another pod was scheduled. */
    void podPlaced() {
        wake(pod -> !AffinityTerms.of(pod.getSpec()).near().isEmpty());
    }

    /** Requeues the pods of a PVC that may now be bound. Only they wait for it, so no backoff applies. */
    void claimChanged(PersistentVolumeClaim claim) {
        wakeAtOnce(
                claim,
                pod -> PvcReference.of(pod).stream()
                        .anyMatch(use -> use.name().equals(claim.getMetadata().getName())));
    }

    /** Requeues pods because devices may have become available. */
    void devicesChanged() {
        wake(PodResourceClaims::areUsed);
    }

    /** Requeues pods that wait for devices or for this ResourceClaim to be created. */
    void deviceClaimChanged(ResourceClaim claim) {
        wakeAtOnce(claim, pod -> PodResourceClaims.mayUse(pod, claim));
        devicesChanged();
    }

    private synchronized void wakeAtOnce(HasMetadata claim, Predicate<Pod> uses) {
        String namespace = claim.getMetadata().getNamespace();
        Predicate<Pod> concerned = pod -> namespace.equals(pod.getMetadata().getNamespace()) && uses.test(pod);
        help(concerned);
        tries.replaceAll((key, last) -> {
            if (!concerned.test(last.pod())) {
                return last;
            }
            cluster.enqueue(key);
            return last.sooner(cluster.now());
        });
    }

    private synchronized void wake(Predicate<Pod> helps) {
        help(helps);
        tries.replaceAll((key, last) -> {
            Instant soon = afterPause(last);
            if (!soon.isBefore(last.again()) || !helps.test(last.pod())) {
                return last;
            }
            cluster.enqueue(key);
            return last.sooner(soon);
        });
    }

    private void help(Predicate<Pod> helps) {
        deciding.forEach((key, pod) -> {
            if (helps.test(pod)) {
                helped.add(key);
            }
        });
    }

    private Instant afterPause(Try last) {
        Duration pause = firstPause.multipliedBy(1L << Math.clamp(last.count() - 1, 0, 10));
        return last.at().plus(pause.compareTo(longestPause) < 0 ? pause : longestPause);
    }

    private static long generation(Pod pod) {
        return Objects.requireNonNullElse(pod.getMetadata().getGeneration(), 0L);
    }
}

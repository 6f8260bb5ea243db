package io.davit.scheduler;

import io.davit.model.internal.ExponentialBackoff;
import io.davit.operator.cache.Key;
import io.davit.operator.controller.Cluster;
import io.davit.scheduler.cluster.AffinityTerms;
import io.davit.scheduler.plugin.devices.PodResourceClaims;
import io.davit.scheduler.predicates.PvcReference;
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

    private static final Duration MAX_UNSCHEDULABLE_DURATION = Duration.ofMinutes(5);

    private final Cluster cluster;
    private final ExponentialBackoff backoff;
    private final Map<Key, SchedulingAttempt> lastAttempts = new HashMap<>();

    /** Pods in a scheduling cycle. */
    private final Map<Key, Pod> inFlightPods = new HashMap<>();

    /** In-flight pods for which the cluster changed during the cycle, so that the decision may be stale. */
    private final Set<Key> staleInFlightKeys = new HashSet<>();

    /**
     * @param count the number of attempts
     * @param nextAttempt the time of the next attempt, unless a cluster change triggers it earlier
     */
    private record SchedulingAttempt(Pod pod, int count, Instant attemptedAt, Instant nextAttempt) {

        String uid() {
            return pod.getMetadata().getUid();
        }

        SchedulingAttempt withNextAttempt(Instant time) {
            return new SchedulingAttempt(pod, count, attemptedAt, time);
        }
    }

    SchedulingQueue(Cluster cluster, Duration initialBackoff, Duration maxBackoff) {
        this.cluster = cluster;
        this.backoff = ExponentialBackoff.doubling(initialBackoff, maxBackoff);
    }

    synchronized boolean isReadyForAttempt(Pod pod) {
        SchedulingAttempt last = lastAttempts.get(Key.of(pod));
        return last == null
                || !last.uid().equals(pod.getMetadata().getUid())
                || generation(last.pod()) != generation(pod)
                || !last.nextAttempt().isAfter(cluster.now());
    }

    synchronized Duration remainingBackoff(Pod pod) {
        SchedulingAttempt last = lastAttempts.get(Key.of(pod));
        Duration left = last == null ? Duration.ZERO : Duration.between(cluster.now(), last.nextAttempt());
        return left.isNegative() ? Duration.ZERO : left;
    }

    /** Marks the pod as in flight. Any later cluster change is either seen by the decision or triggers a retry. */
    synchronized void markInFlight(Pod pod) {
        inFlightPods.put(Key.of(pod), pod);
    }

    synchronized void markDone(Pod pod) {
        inFlightPods.remove(Key.of(pod));
        staleInFlightKeys.remove(Key.of(pod));
    }

    /**
     * Records a failed attempt.
     *
     * @param retriable whether a retry may succeed without a cluster change
     */
    synchronized void recordFailure(Pod pod, boolean retriable) {
        Key key = Key.of(pod);
        SchedulingAttempt last = lastAttempts.get(key);
        int count = last != null && last.uid().equals(pod.getMetadata().getUid()) ? last.count() + 1 : 1;
        SchedulingAttempt failed =
                new SchedulingAttempt(pod, count, cluster.now(), cluster.now().plus(MAX_UNSCHEDULABLE_DURATION));
        lastAttempts.put(
                key,
                retriable || staleInFlightKeys.contains(key) ? failed.withNextAttempt(backoffExpiry(failed)) : failed);
    }

    /** Records that the pod only waits for its PVCs or ResourceClaims. */
    synchronized void markWaitingForClaims(Pod pod) {
        Key key = Key.of(pod);
        lastAttempts.put(key, new SchedulingAttempt(pod, 0, cluster.now(), cluster.now()));
        if (staleInFlightKeys.contains(key)) {
            cluster.enqueue(key);
        }
    }

    synchronized void forget(Key key) {
        lastAttempts.remove(key);
    }

    /** Requeues pods because capacity may have become available. */
    void onCapacityChange() {
        requeueMatching(pod -> true);
    }

    /** Requeues pods with pod affinity or topology spread constraints, because another pod was scheduled. */
    void onPodAssigned() {
        requeueMatching(pod -> !AffinityTerms.of(pod.getSpec()).affinity().isEmpty()
                || !pod.getSpec().getTopologySpreadConstraints().isEmpty());
    }

    /** Requeues the pods of a PVC that may now be bound. Only they wait for it, so no backoff applies. */
    void onPvcChange(PersistentVolumeClaim pvc) {
        activatePodsUsing(
                pvc,
                pod -> PvcReference.of(pod).stream()
                        .anyMatch(use -> use.name().equals(pvc.getMetadata().getName())));
    }

    /** Requeues pods because devices may have become available. */
    void onDeviceChange() {
        requeueMatching(PodResourceClaims::hasClaims);
    }

    /** Requeues pods that wait for devices or for this ResourceClaim to be created. */
    void onResourceClaimChange(ResourceClaim claim) {
        activatePodsUsing(claim, pod -> PodResourceClaims.mayReferenceClaim(pod, claim));
        onDeviceChange();
    }

    private synchronized void activatePodsUsing(HasMetadata claim, Predicate<Pod> uses) {
        String namespace = claim.getMetadata().getNamespace();
        Predicate<Pod> affected = pod -> namespace.equals(pod.getMetadata().getNamespace()) && uses.test(pod);
        markInFlightPodsStale(affected);
        lastAttempts.replaceAll((key, last) -> {
            if (!affected.test(last.pod())) {
                return last;
            }
            cluster.enqueue(key);
            return last.withNextAttempt(cluster.now());
        });
    }

    private synchronized void requeueMatching(Predicate<Pod> filter) {
        markInFlightPodsStale(filter);
        lastAttempts.replaceAll((key, last) -> {
            Instant earliest = backoffExpiry(last);
            if (!earliest.isBefore(last.nextAttempt()) || !filter.test(last.pod())) {
                return last;
            }
            cluster.enqueue(key);
            return last.withNextAttempt(earliest);
        });
    }

    private void markInFlightPodsStale(Predicate<Pod> filter) {
        inFlightPods.forEach((key, pod) -> {
            if (filter.test(pod)) {
                staleInFlightKeys.add(key);
            }
        });
    }

    private Instant backoffExpiry(SchedulingAttempt last) {
        return last.attemptedAt().plus(backoff.delayAfter(last.count() - 1));
    }

    private static long generation(Pod pod) {
        return Objects.requireNonNullElse(pod.getMetadata().getGeneration(), 0L);
    }
}

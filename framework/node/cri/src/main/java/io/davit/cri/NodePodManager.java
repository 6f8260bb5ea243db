package io.davit.cri;

import io.davit.cri.api.CriClient.PodIdentity;
import io.davit.cri.pods.CriRuntime;
import io.davit.cri.pods.NodeContext;
import io.davit.cri.pods.PodResizer;
import io.davit.cri.pods.SecurityContextMapper;
import io.davit.cri.pods.UnsupportedFeatures;
import io.davit.kubelet.PodSynchronizer;
import io.davit.kubelet.admission.AllocatedResources;
import io.davit.kubelet.admission.PodAdmitter;
import io.davit.kubelet.admission.Rejection;
import io.davit.kubelet.eviction.CriticalPodPreemption;
import io.davit.kubelet.eviction.CriticalPods;
import io.davit.kubelet.eviction.TerminationReason;
import io.davit.network.state.IpAddresses;
import io.davit.operator.Events;
import io.davit.operator.cache.Cache;
import io.davit.operator.cache.Key;
import io.davit.operator.controller.Controller.Result;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Manages the node's pods: admits them, terminates them, and cleans up deleted ones. */
final class NodePodManager {

    private static final Duration PREEMPTION_POLL_INTERVAL = Duration.ofMillis(500);
    private static final Duration RESIZE_RETRY_DELAY = Duration.ofSeconds(10);

    /** How long an evicted pod that does not stop can delay the next eviction. */
    private static final Duration EVICTION_TIMEOUT = Duration.ofMinutes(1);

    private static final TerminationReason DEADLINE_EXCEEDED_REASON = new TerminationReason(
            "DeadlineExceeded", "Pod was active on the node longer than the specified deadline", "");

    private final NodeContext nodeContext;
    private final CriRuntime runtime;
    private final Cache<Pod> podCache;
    private final PodAdmitter podAdmitter;
    private final PodResizer resizer;
    private final PodSynchronizer podSynchronizer;

    /**
     * Pods to terminate. Each is terminated in its own reconciliation, so that nothing restarts it
     * concurrently.
     */
    private final Map<PodIdentity, Termination> terminatingPods = new ConcurrentHashMap<>();

    /** @param deadline when the containers are killed */
    private record Termination(TerminationReason reason, Instant deadline) {}

    NodePodManager(NodeContext nodeContext, CriRuntime runtime, Cache<Node> nodes) {
        this.nodeContext = nodeContext;
        this.runtime = runtime;
        this.podCache = nodeContext.cluster().watch(Pod.class, pod -> isOnThisNode(pod) ? Key.of(pod) : null);
        this.resizer = new PodResizer(nodeContext, runtime);
        this.podAdmitter = new PodAdmitter(podCache, nodes);
        this.podSynchronizer = PodSynchronizer.forSingleNode(nodeContext.cluster(), runtime);
    }

    Optional<Pod> get(Key key) {
        return podCache.get(key).filter(this::isOnThisNode);
    }

    List<Pod> all() {
        return podCache.all().stream().filter(this::isOnThisNode).toList();
    }

    Result reconcile(Key key) throws IOException {
        Pod pod = get(key).orElse(null);
        String uid = pod == null ? "" : pod.getMetadata().getUid();
        runtime.removeStalePodsWithName(key, uid);
        terminatingPods
                .keySet()
                .removeIf(owner -> owner.pod().equals(key) && !owner.uid().equals(uid));
        if (pod == null) {
            return Result.done();
        }
        String address = nodeContext.settings().address();
        if (IpAddresses.isTerminal(pod)) {
            runtime.cleanUpTerminatedPod(pod);
            terminatingPods.remove(PodIdentity.of(pod));
            return podSynchronizer.sync(pod, address, UnaryOperator.identity());
        }
        Optional<Duration> left = timeUntilActiveDeadline(pod);
        if (left.filter(time -> !time.isPositive()).isPresent()) {
            terminate(pod, DEADLINE_EXCEEDED_REASON);
        }
        Termination termination = terminatingPods.get(PodIdentity.of(pod));
        if (termination != null) {
            Instant deadline = Optional.ofNullable(pod.getMetadata().getDeletionTimestamp())
                    .map(Instant::parse)
                    .filter(termination.deadline()::isAfter)
                    .orElse(termination.deadline());
            return podSynchronizer.terminate(pod, address, termination.reason(), deadline);
        }
        Optional<Rejection> forbidden = checkSysctls(pod);
        if (forbidden.isPresent()) {
            return podSynchronizer.reject(pod, forbidden.get());
        }
        Optional<Rejection> rejection = podAdmitter.admit(pod);
        if (rejection.isPresent()) {
            return tryPreemptFor(pod)
                    ? Result.requeueAfter(PREEMPTION_POLL_INTERVAL)
                    : podSynchronizer.reject(pod, rejection.get());
        }
        Optional<Duration> retry = PodResizer.needsRetry(pod) ? Optional.of(RESIZE_RETRY_DELAY) : Optional.empty();
        return new Result(Stream.of(sync(pod).after(), left, retry)
                .flatMap(Optional::stream)
                .min(Comparator.naturalOrder()));
    }

    private Result sync(Pod pod) {
        if (pod.getStatus().getStartTime() == null) {
            UnsupportedFeatures.findIgnoredAnnotations(pod)
                    .ifPresent(message ->
                            podSynchronizer.recordEvent(pod, Events.Type.WARNING, UnsupportedFeatures.REASON, message));
        }
        Optional<Rejection> pending = podAdmitter.admitResize(pod);
        Pod granted = pending.isPresent() ? AllocatedResources.applyTo(pod) : pod;
        try {
            return podSynchronizer.sync(granted, nodeContext.settings().address(), status -> {
                PodStatus next = ContainerStatusDetails.addTo(status, pod);
                resizer.resize(granted, next, pending);
                return next;
            });
        } finally {
            runtime.recordStartEvents(pod);
        }
    }

    private static Optional<Rejection> checkSysctls(Pod pod) {
        return SecurityContextMapper.findForbiddenSysctl(pod.getSpec())
                .map(name -> new Rejection("SysctlForbidden", "forbidden sysctl: \"" + name + "\" not allowlisted"));
    }

    private boolean tryPreemptFor(Pod rejected) {
        Map<String, Long> missing = podAdmitter.computeShortfall(rejected);
        if (!CriticalPods.isCritical(rejected) || missing.isEmpty()) {
            return false;
        }
        if (terminatingPods.isEmpty()) {
            CriticalPodPreemption.selectVictims(rejected, missing, runningPods())
                    .forEach(victim -> terminate(victim, CriticalPodPreemption.terminationReason()));
        }
        return !terminatingPods.isEmpty();
    }

    /** Returns whether the resources of an evicted pod are still to be freed. */
    boolean isEvicting() {
        Instant overdue = nodeContext.cluster().now().minus(EVICTION_TIMEOUT);
        return terminatingPods.values().stream()
                .anyMatch(each -> TerminationReason.isEviction(each.reason().reason())
                        && each.deadline().isAfter(overdue));
    }

    /** Starts terminating a pod with its grace period, which an eviction shortens to one second. */
    synchronized void terminate(Pod pod, TerminationReason reason) {
        long grace = TerminationReason.isEviction(reason.reason())
                ? 1
                : Objects.requireNonNullElse(pod.getSpec().getTerminationGracePeriodSeconds(), 30L);
        Instant deadline = nodeContext.cluster().now().plusSeconds(Math.min(grace, Integer.MAX_VALUE));
        Termination before = terminatingPods.get(PodIdentity.of(pod));
        if (before == null || deadline.isBefore(before.deadline())) {
            terminatingPods.put(PodIdentity.of(pod), new Termination(reason, deadline));
            podSynchronizer.recordEvent(
                    pod,
                    reason.equals(DEADLINE_EXCEEDED_REASON) ? Events.Type.NORMAL : Events.Type.WARNING,
                    reason.reason(),
                    reason.message());
            nodeContext.cluster().enqueue(Key.of(pod));
        }
    }

    List<Pod> runningPods() {
        return all().stream()
                .filter(pod -> pod.getStatus().getStartTime() != null && !IpAddresses.isTerminal(pod))
                .toList();
    }

    private Optional<Duration> timeUntilActiveDeadline(Pod pod) {
        Long seconds = pod.getSpec().getActiveDeadlineSeconds();
        String start = pod.getStatus().getStartTime();
        return seconds == null || start == null
                ? Optional.empty()
                : Optional.of(Duration.between(
                        nodeContext.cluster().now(), Instant.parse(start).plusSeconds(seconds)));
    }

    private boolean isOnThisNode(Pod pod) {
        return nodeContext.settings().name().equals(pod.getSpec().getNodeName());
    }
}

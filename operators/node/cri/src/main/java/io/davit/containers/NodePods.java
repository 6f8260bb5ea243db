package io.davit.containers;

import io.davit.containers.pods.CriRuntime;
import io.davit.containers.pods.NodeContext;
import io.davit.network.state.IpAddresses;
import io.davit.node.PodSynchronizer;
import io.davit.node.access.ResourceUsage;
import io.davit.node.admission.PodAdmitter;
import io.davit.node.admission.Rejection;
import io.davit.node.eviction.CriticalPodPreemption;
import io.davit.node.eviction.CriticalPods;
import io.davit.node.eviction.TerminationReason;
import io.davit.operator.cache.Cache;
import io.davit.operator.cache.Key;
import io.davit.operator.controller.Controller.Result;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Manages the node's pods: admits them, evicts them, and cleans up deleted ones. */
final class NodePods {

    private static final Duration MAKING_ROOM = Duration.ofMillis(500);
    private static final TerminationReason DEADLINE = new TerminationReason(
            "DeadlineExceeded", "Pod was active on the node longer than the specified deadline", "");

    private final NodeContext node;
    private final CriRuntime runtime;
    private final Cache<Pod> pods;
    private final PodAdmitter podAdmitter;
    private final PodSynchronizer podSynchronizer;

    /**
     * Pods to terminate, by UID. Each is terminated in its own reconciliation, so that nothing restarts it
     * concurrently.
     */
    private final Map<String, TerminationReason> ending = new ConcurrentHashMap<>();

    NodePods(NodeContext node, CriRuntime runtime, Cache<Node> nodes) {
        this.node = node;
        this.runtime = runtime;
        this.pods = node.cluster().watch(Pod.class, pod -> isHere(pod) ? Key.of(pod) : null);
        this.podAdmitter = new PodAdmitter(pods, nodes);
        this.podSynchronizer = PodSynchronizer.ofNode(node.cluster(), runtime);
    }

    Optional<Pod> get(Key key) {
        return pods.get(key).filter(this::isHere);
    }

    List<Pod> all() {
        return pods.all().stream().filter(this::isHere).toList();
    }

    Result reconcile(Key key) throws IOException {
        Pod pod = get(key).orElse(null);
        runtime.removeOthers(key, pod == null ? "" : pod.getMetadata().getUid());
        if (pod == null) {
            return Result.done();
        }
        String address = node.settings().address();
        if (IpAddresses.hasEnded(pod)) {
            runtime.finish(pod);
            return podSynchronizer.attend(pod, address);
        }
        Optional<Duration> left = timeLeft(pod);
        TerminationReason reason = left.filter(time -> !time.isPositive()).isPresent()
                ? DEADLINE
                : ending.get(pod.getMetadata().getUid());
        if (reason != null) {
            runtime.finish(pod);
            podSynchronizer.end(pod, address, reason);
            return Result.done();
        }
        Optional<Rejection> rejection = podAdmitter.check(pod);
        if (rejection.isPresent()) {
            return makeRoom(pod) ? Result.requeueAfter(MAKING_ROOM) : podSynchronizer.reject(pod, rejection.get());
        }
        Result next;
        try {
            next = podSynchronizer.attend(pod, address);
        } finally {
            runtime.recordStarts(pod);
        }
        return new Result(Stream.concat(next.after().stream(), left.stream()).min(Comparator.naturalOrder()));
    }

    /** Evicts one pod, unless an eviction is still in progress. */
    void evict(PressureMonitor.Crossed crossed, ResourceUsage usage) {
        if (!isEnding()) {
            crossed.shortage()
                    .victim(running(), usage)
                    .ifPresent(victim -> end(victim, crossed.shortage().end(victim, usage, crossed.available())));
        }
    }

    private boolean makeRoom(Pod refused) {
        Map<String, Long> missing = podAdmitter.missing(refused);
        if (!CriticalPods.is(refused) || missing.isEmpty()) {
            return false;
        }
        if (!isEnding()) {
            CriticalPodPreemption.victims(refused, missing, running())
                    .forEach(victim -> end(victim, CriticalPodPreemption.end()));
        }
        return !ending.isEmpty();
    }

    private boolean isEnding() {
        ending.keySet()
                .retainAll(running().stream()
                        .map(pod -> pod.getMetadata().getUid())
                        .collect(Collectors.toSet()));
        return !ending.isEmpty();
    }

    private void end(Pod pod, TerminationReason why) {
        ending.put(pod.getMetadata().getUid(), why);
        node.cluster().enqueue(Key.of(pod));
    }

    private List<Pod> running() {
        return all().stream()
                .filter(pod -> pod.getStatus().getStartTime() != null && !IpAddresses.hasEnded(pod))
                .toList();
    }

    private Optional<Duration> timeLeft(Pod pod) {
        Long seconds = pod.getSpec().getActiveDeadlineSeconds();
        String start = pod.getStatus().getStartTime();
        return seconds == null || start == null
                ? Optional.empty()
                : Optional.of(Duration.between(
                        node.cluster().now(), Instant.parse(start).plusSeconds(seconds)));
    }

    private boolean isHere(Pod pod) {
        return node.settings().name().equals(pod.getSpec().getNodeName());
    }
}

package io.davit.containers;

import io.davit.containers.pods.CriRuntime;
import io.davit.containers.pods.NodeContext;
import io.davit.network.state.Addresses;
import io.davit.node.Agent;
import io.davit.node.access.Usage;
import io.davit.node.admission.Admission;
import io.davit.node.admission.Rejection;
import io.davit.node.eviction.Critical;
import io.davit.node.eviction.End;
import io.davit.node.eviction.Preemption;
import io.davit.operator.runtime.controller.Controller.Next;
import io.davit.operator.runtime.watch.Key;
import io.davit.operator.runtime.watch.Watched;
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
    private static final End DEADLINE =
            new End("DeadlineExceeded", "Pod was active on the node longer than the specified deadline", "");

    private final NodeContext node;
    private final CriRuntime runtime;
    private final Watched<Pod> pods;
    private final Admission admission;
    private final Agent agent;

    /**
     * Pods to terminate, by UID. Each is terminated in its own reconciliation, so that nothing restarts it
     * concurrently.
     */
    private final Map<String, End> ending = new ConcurrentHashMap<>();

    NodePods(NodeContext node, CriRuntime runtime, Watched<Node> nodes) {
        this.node = node;
        this.runtime = runtime;
        this.pods = node.cluster().watch(Pod.class, pod -> isHere(pod) ? Key.of(pod) : null);
        this.admission = new Admission(pods, nodes);
        this.agent = Agent.ofNode(node.cluster(), runtime);
    }

    Optional<Pod> get(Key key) {
        return pods.get(key).filter(this::isHere);
    }

    List<Pod> all() {
        return pods.all().stream().filter(this::isHere).toList();
    }

    Next reconcile(Key key) throws IOException {
        Pod pod = get(key).orElse(null);
        runtime.removeOthers(key, pod == null ? "" : pod.getMetadata().getUid());
        if (pod == null) {
            return Next.change();
        }
        String address = node.settings().address();
        if (Addresses.hasEnded(pod)) {
            runtime.finish(pod);
            return agent.attend(pod, address);
        }
        Optional<Duration> left = timeLeft(pod);
        End end = left.filter(time -> !time.isPositive()).isPresent()
                ? DEADLINE
                : ending.get(pod.getMetadata().getUid());
        if (end != null) {
            runtime.finish(pod);
            agent.end(pod, address, end);
            return Next.change();
        }
        Optional<Rejection> rejection = admission.check(pod);
        if (rejection.isPresent()) {
            return makeRoom(pod) ? Next.after(MAKING_ROOM) : agent.reject(pod, rejection.get());
        }
        Next next;
        try {
            next = agent.attend(pod, address);
        } finally {
            runtime.recordStarts(pod);
        }
        return new Next(Stream.concat(next.after().stream(), left.stream()).min(Comparator.naturalOrder()));
    }

    /** Evicts one pod, unless an eviction is still in progress. */
    void evict(Pressure.Crossed crossed, Usage usage) {
        if (!isEnding()) {
            crossed.shortage()
                    .victim(running(), usage)
                    .ifPresent(victim -> end(victim, crossed.shortage().end(victim, usage, crossed.available())));
        }
    }

    private boolean makeRoom(Pod refused) {
        Map<String, Long> missing = admission.missing(refused);
        if (!Critical.is(refused) || missing.isEmpty()) {
            return false;
        }
        if (!isEnding()) {
            Preemption.victims(refused, missing, running()).forEach(victim -> end(victim, Preemption.end()));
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

    private void end(Pod pod, End why) {
        ending.put(pod.getMetadata().getUid(), why);
        node.cluster().wake(Key.of(pod));
    }

    private List<Pod> running() {
        return all().stream()
                .filter(pod -> pod.getStatus().getStartTime() != null && !Addresses.hasEnded(pod))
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

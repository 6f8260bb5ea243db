package org.example.redis;

import static io.davit.operator.Resources.name;

import io.davit.operator.Waiting;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The replication roles of Redis servers. A server runs while its pod is ready, and its address is the pod's UID. */
class FakeRedis extends Redis {

    private static final String NO_UPSTREAM = "";
    private static final String ITSELF = "127.0.0.1:6379";

    private final Map<String, String> upstreams = new HashMap<>();
    /** A fresh installation has none, so an entry fails the lifecycle. */
    private final Set<String> violations = new TreeSet<>();
    private String hidden = "";

    FakeRedis() {
        super(pod -> Optional.empty());
    }

    /** The server keeps running, but the operator cannot reach it. */
    synchronized void hide(String pod) {
        hidden = pod;
    }

    @Override
    synchronized Topology topology(List<Pod> pods) {
        List<Pod> running = pods.stream()
                .filter(pod -> Readiness.isPodReady(pod) && !pod.isMarkedForDeletion())
                .toList();
        List<String> addresses = running.stream().map(FakeRedis::address).toList();
        var servers = new TreeMap<String, Topology.Server>();
        for (Pod pod : running) {
            String upstream = upstreams.getOrDefault(address(pod), ITSELF);
            boolean primary = upstream.equals(NO_UPSTREAM);
            servers.put(name(pod), new Topology.Server(address(pod), primary, upstream, addresses.contains(upstream)));
        }
        var all = new Topology(new TreeMap<>(servers));
        // A primary takes writes only while it has a replica.
        long writable = servers.keySet().stream()
                .filter(server -> all.isPrimary(server) && !all.replicasOf(server).isEmpty())
                .count();
        if (writable > 1) {
            violations.add("two servers take writes");
        }
        servers.remove(hidden);
        return new Topology(servers);
    }

    @Override
    synchronized Optional<String> mostAdvancedReplica(Topology topology) {
        return topology.servers().keySet().stream()
                .filter(it -> !topology.isPrimary(it) && !topology.server(it).upstream().equals(ITSELF)).findFirst();
    }

    @Override
    synchronized void promote(Topology.Server server) {
        upstreams.put(server.address(), NO_UPSTREAM);
    }

    @Override
    synchronized void follow(Topology.Server server, Topology.Server primary) {
        if (!isPrimary(primary)) throw new Waiting("Switchover", "the primary is changing");
        upstreams.put(server.address(), primary.address());
    }

    @Override
    synchronized void startSwitchover(Topology.Server primary, Topology.Server successor) {
        if (isPrimary(primary)) {
            promote(successor);
            follow(primary, successor);
        }
    }

    private boolean isPrimary(Topology.Server server) {
        return NO_UPSTREAM.equals(upstreams.get(server.address()));
    }

    private static String address(Pod pod) {
        return pod.getMetadata().getUid();
    }
}

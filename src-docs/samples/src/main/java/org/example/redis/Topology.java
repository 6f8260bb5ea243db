package org.example.redis;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;

/** The servers that respond, by pod name. It omits replication offsets, which change with every write. */
record Topology(SortedMap<String, Server> servers) {
    record Server(String address, boolean primary, String upstream, boolean linked) {}

    boolean isUp(String name) {
        return servers.containsKey(name);
    }

    boolean isPrimary(String name) {
        return isUp(name) && server(name).primary();
    }

    Server server(String name) {
        return Objects.requireNonNull(servers.get(name), name);
    }

    Optional<String> upstreamOf(String name) {
        return servers.keySet().stream()
                .filter(it -> server(it).address().equals(server(name).upstream()))
                .findFirst();
    }

    List<String> replicasOf(String name) {
        return servers.keySet().stream()
                .filter(it -> server(it).linked() && upstreamOf(it).equals(Optional.of(name)))
                .toList();
    }
}

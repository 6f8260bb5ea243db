package org.example.redis;

import static io.davit.operator.Resources.name;

import io.davit.operator.Waiting;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.params.FailoverParams;

/** Sends replication commands to Redis servers. */
class Redis {
    private final Function<Pod, Optional<String>> addresses;

    Redis(Function<Pod, Optional<String>> addresses) {
        this.addresses = addresses;
    }

    Topology topology(List<Pod> pods) {
        var servers = new ConcurrentSkipListMap<String, Topology.Server>();
        pods.parallelStream()
                .forEach(pod ->
                        addresses.apply(pod).flatMap(Redis::observe).ifPresent(it -> servers.put(name(pod), it)));
        return new Topology(servers);
    }

    /** Ignores replicas that have not synchronized since they started, because their offsets are meaningless. */
    Optional<String> mostAdvancedReplica(Topology topology) {
        var offsets = new TreeMap<Long, String>();
        topology.servers().forEach((name, server) -> {
            Map<String, String> info = info(server.address());
            String offset = info.get("slave_repl_offset");
            if (offset != null && !"-1".equals(info.get("master_link_down_since_seconds"))) {
                offsets.putIfAbsent(Long.valueOf(offset), name);
            }
        });
        return Optional.ofNullable(offsets.lastEntry()).map(Map.Entry::getValue);
    }

    void promote(Topology.Server server) {
        call(server.address(), Jedis::replicaofNoOne);
    }

    void follow(Topology.Server server, Topology.Server primary) {
        // An observation that overlaps a switchover can show two primaries.
        if (!isSettledPrimary(primary)) {
            throw new Waiting("Switchover", "the primary is changing");
        }
        HostAndPort target = HostAndPort.from(primary.address());
        call(server.address(), it -> it.replicaof(target.getHost(), target.getPort()));
    }

    /** Redis pauses writes, lets the successor catch up, and swaps the roles. */
    void startSwitchover(Topology.Server primary, Topology.Server successor) {
        if (isSettledPrimary(primary)) {
            call(
                    primary.address(),
                    it -> it.failover(new FailoverParams()
                            .to(HostAndPort.from(successor.address()))
                            .timeout(5000)));
        }
    }

    static <T> T call(String address, Function<Jedis, T> command) {
        var config = DefaultJedisClientConfig.builder()
                .serverDefaultProtocol()
                .timeoutMillis(1500)
                .build();
        try (var connection = new Jedis(HostAndPort.from(address), config)) {
            return command.apply(connection);
        }
    }

    private static boolean isSettledPrimary(Topology.Server server) {
        Map<String, String> info = info(server.address());
        return "master".equals(info.get("role")) && "no-failover".equals(info.get("master_failover_state"));
    }

    private static Optional<Topology.Server> observe(String address) {
        try {
            Map<String, String> info = info(address);
            boolean primary = "master".equals(info.get("role"));
            String upstream = primary ? "" : info.get("master_host") + ":" + info.get("master_port");
            return Optional.of(
                    new Topology.Server(address, primary, upstream, "up".equals(info.get("master_link_status"))));
        } catch (JedisException unreachable) {
            return Optional.empty();
        }
    }

    private static Map<String, String> info(String address) {
        return call(address, it -> it.info("replication"))
                .lines()
                .map(line -> line.split(":", 2))
                .filter(field -> field.length == 2)
                .collect(Collectors.toMap(field -> field[0], field -> field[1]));
    }
}

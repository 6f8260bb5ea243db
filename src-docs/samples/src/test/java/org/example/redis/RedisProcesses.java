package org.example.redis;

import static io.davit.operator.Resources.name;

import io.davit.test.TestCluster;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/** Backs each running simulated pod with a {@code redis-server} on loopback, and each PVC with a directory. */
class RedisProcesses {
    private record Server(String pod, String address, Process process) {}

    private final Map<String, Server> byPodUid = new ConcurrentHashMap<>();
    private final Set<String> crashed = ConcurrentHashMap.newKeySet();
    private final Set<String> hidden = ConcurrentHashMap.newKeySet();

    Optional<String> addressForOperator(Pod pod) {
        return Optional.ofNullable(byPodUid.get(pod.getMetadata().getUid()))
                .filter(it -> !hidden.contains(it.pod()))
                .map(Server::address);
    }

    <T> T call(String pod, Function<Jedis, T> command) {
        Server server = byPodUid.values().stream()
                .filter(it -> it.pod().equals(pod))
                .findFirst()
                .orElseThrow(() -> new JedisException(pod + " is not running"));
        return Redis.call(server.address(), command);
    }

    synchronized void crash(String pod) {
        crashed.add(pod);
        killByName(pod);
    }

    void restart(String pod) {
        crashed.remove(pod);
    }

    void hideFromOperator(String pod) {
        hidden.add(pod);
    }

    void recover(String pod) {
        crashed.remove(pod);
        hidden.remove(pod);
    }

    synchronized void sync(TestCluster cluster, Path volumes) throws IOException {
        var gone = new HashSet<>(byPodUid.keySet());
        for (Pod pod : cluster.list(Pod.class)) {
            boolean runs = "Running".equals(pod.getStatus().getPhase())
                    && !pod.isMarkedForDeletion()
                    && !crashed.contains(name(pod));
            if (runs && !gone.remove(pod.getMetadata().getUid())) {
                killByName(name(pod));
                var claim = cluster.get(PersistentVolumeClaim.class, "data-" + name(pod));
                byPodUid.put(
                        pod.getMetadata().getUid(),
                        start(pod, volumes.resolve(claim.getMetadata().getUid())));
            }
        }
        gone.forEach(this::kill);
    }

    synchronized void killAll() {
        byPodUid.keySet().forEach(this::kill);
    }

    private void killByName(String pod) {
        byPodUid.forEach((uid, server) -> {
            if (server.pod().equals(pod)) {
                kill(uid);
            }
        });
    }

    private void kill(String uid) {
        Server server = byPodUid.remove(uid);
        if (server != null) {
            server.process().destroyForcibly().onExit().join();
        }
    }

    private static Server start(Pod pod, Path volume) throws IOException {
        String port;
        try (var free = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            port = String.valueOf(free.getLocalPort());
        }
        var command = new ArrayList<>(List.of("redis-server", "--bind", "127.0.0.1", "--logfile", "redis.log"));
        pod.getSpec().getContainers().getFirst().getArgs().forEach(it -> command.add(it.replace("6379", port)));
        Process process = new ProcessBuilder(command)
                .directory(Files.createDirectories(volume).toFile())
                .start();
        return new Server(name(pod), "127.0.0.1:" + port, process);
    }
}

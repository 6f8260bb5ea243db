package org.example.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.test.context.bean.override.convention.TestBean;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

@Tag("e2e")
@Tag("simulated-nodes")
@OperatorTest(RedisGroups.class)
class RedisGroupsTest {
    private static final RedisProcesses servers = new RedisProcesses();

    @TestBean
    Redis redis;

    private final ExecutorService background = Executors.newCachedThreadPool();
    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    private final String name = "redis-" + UUID.randomUUID().toString().substring(0, 8);
    private volatile boolean running = true;
    private TestCluster cluster;
    private Future<?> node;

    static Redis redis() {
        return new Redis(servers::addressForOperator);
    }

    @BeforeEach
    void createGroup(TestCluster cluster, @TempDir Path volumes) {
        this.cluster = cluster;
        node = background.submit(() -> {
            while (running) {
                servers.sync(cluster, volumes);
                Thread.sleep(100);
            }
            return null;
        });
        cluster.awaitReady(apply("redis:7.0", 3));
        eventually(() -> assertThat(servers.<Long>call(primary(), it -> {
                    it.set("first", "kept");
                    return it.waitReplicas(2, 1000);
                }))
                .isEqualTo(2));
    }

    @AfterEach
    void deleteGroup() throws Exception {
        running = false;
        background.close();
        servers.killAll();
        cluster.delete(group());
        eventually(() -> assertThat(cluster.list(Pod.class)).isEmpty());
        node.get();
    }

    @Test
    void bootstrapsOnePrimary() {
        assertThat(primary()).isEqualTo(pod(0));
        assertRejectsWrites(pod(1), "READONLY");
        assertRejectsWrites(pod(2), "READONLY");
        assertAllHaveTheData(3);
    }

    @Test
    void upgradesWithoutLosingAnAcknowledgedWrite() {
        whileWriting(() -> cluster.awaitReady(apply("redis:7.2", 3)));

        assertThat(cluster.list(Pod.class))
                .extracting(it -> it.getSpec().getContainers().getFirst().getImage())
                .containsOnly("redis:7.2");
        assertThat(primary()).isEqualTo(pod(1));
        assertAllHaveTheData(3);
    }

    @Test
    void restartsNoServerWhileTheOperatorReachesNone() {
        List<Pod> before = cluster.list(Pod.class);
        before.forEach(it -> servers.hideFromOperator(it.getMetadata().getName()));
        cluster.awaitReason(group(), "PrimaryDown");

        apply("redis:7.2", 3);

        eventually(() -> assertThat(cluster.awaitReason(group(), "PrimaryDown").getMessage())
                .contains("wait to restart: a server is down or is catching up"));
        assertThat(cluster.list(Pod.class)).isEqualTo(before);

        before.forEach(it -> servers.recover(it.getMetadata().getName()));
        cluster.awaitReady(group());
        assertAllHaveTheData(3);
    }

    @Test
    void switchesOverBeforeRemovingThePrimary() {
        servers.crash(pod(1));
        servers.crash(pod(0));
        awaitFailover();
        servers.recover(pod(0));
        servers.recover(pod(1));
        cluster.awaitReady(group());
        assertThat(primary()).isEqualTo(pod(2));

        whileWriting(() -> cluster.awaitReady(apply("redis:7.0", 2)));
        assertThat(primary()).isEqualTo(pod(0));
        assertAllHaveTheData(2);

        cluster.awaitReady(apply("redis:7.0", 3));
        assertAllHaveTheData(3);
    }

    @Test
    void failsOverAndFencesAPrimaryThatRestarts() {
        servers.crash(pod(0));
        awaitFailover();

        servers.hideFromOperator(pod(0));
        servers.restart(pod(0));
        eventually(() -> servers.call(pod(0), it -> it.get("first")));
        assertRejectsWrites(pod(0), "READONLY");

        assertOldPrimaryRejoins();
    }

    @Test
    void failsOverAndFencesAPrimaryThatKeptRunning() {
        servers.hideFromOperator(pod(0));
        awaitFailover();

        eventually(() -> assertThat(servers.<String>call(pod(0), Jedis::info)).contains("connected_slaves:0"));
        assertRejectsWrites(pod(0), "NOREPLICAS");

        assertOldPrimaryRejoins();
    }

    private void awaitFailover() {
        cluster.awaitReason(group(), "PrimaryDown");
        assertThat(primary()).isEqualTo(pod(0));
        cluster.awaitIdle();
        cluster.advance(RedisGroups.FAILOVER_DELAY);
        cluster.await(Service.class, name, it -> !RedisGroups.selected(it).equals(pod(0)));
        eventually(
                () -> assertThat(servers.<String>call(primary(), Jedis::info)).contains("role:master"));
    }

    private void assertOldPrimaryRejoins() {
        whileWriting(() -> {
            servers.recover(pod(0));
            cluster.awaitReady(group());
        });
        assertRejectsWrites(pod(0), "READONLY");
        assertAllHaveTheData(3);
    }

    /** Writes to the pod that the Service selects before, during and after the change. */
    private void whileWriting(Runnable change) {
        cluster.addInvariant(
                "the Service selects a live pod",
                state -> state.list(Service.class).stream()
                        .map(RedisGroups::selected)
                        .allMatch(selected -> state.list(Pod.class).stream()
                                .anyMatch(it ->
                                        it.getMetadata().getName().equals(selected) && !it.isMarkedForDeletion())));
        var done = new AtomicBoolean();
        var writer = CompletableFuture.runAsync(
                () -> {
                    while (running && !done.get()) {
                        write();
                        LockSupport.parkNanos(5_000_000);
                    }
                },
                background);
        eventually(() -> assertThat(write()).isTrue());
        change.run();
        eventually(() -> assertThat(write()).isTrue());
        done.set(true);
        writer.join();
    }

    private boolean write() {
        String value = UUID.randomUUID().toString();
        try {
            servers.call(primary(), it -> it.sadd("writes", value));
            return acknowledged.add(value);
        } catch (JedisException unacknowledged) {
            return false;
        }
    }

    private void assertAllHaveTheData(int replicas) {
        eventually(() -> assertThat(cluster.list(Pod.class))
                .hasSize(replicas)
                .extracting(it -> it.getMetadata().getName())
                .allSatisfy(pod -> {
                    assertThat(servers.<String>call(pod, it -> it.get("first"))).isEqualTo("kept");
                    Set<String> stored = servers.call(pod, it -> it.smembers("writes"));
                    assertThat(acknowledged).allMatch(stored::contains);
                }));
    }

    private static void assertRejectsWrites(String pod, String error) {
        assertThatThrownBy(() -> servers.call(pod, it -> it.set("stray", "write")))
                .hasMessageStartingWith(error);
    }

    private static void eventually(Runnable assertion) {
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .ignoreExceptionsInstanceOf(JedisException.class)
                .untilAsserted(assertion::run);
    }

    private RedisGroup apply(String image, int replicas) {
        return cluster.apply("""
                apiVersion: redis.example.com/v1
                kind: RedisGroup
                metadata: {name: %s}
                spec: {image: "%s", replicas: %d}
                """.formatted(name, image, replicas));
    }

    private RedisGroup group() {
        return cluster.get(RedisGroup.class, name);
    }

    private String primary() {
        return RedisGroups.selected(cluster.get(Service.class, name));
    }

    private String pod(int ordinal) {
        return name + "-" + ordinal;
    }
}

package io.davit.operator.runtime.sharding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.operator.cache.Key;
import io.davit.operator.runtime.TestServer;
import io.davit.operator.runtime.leaderelection.LeaderElection;
import io.davit.operator.runtime.leaderelection.LeaseTimes;
import io.davit.operator.runtime.leaderelection.NotLeadingException;
import io.davit.operator.runtime.schedule.ManualTime;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Drives replicas step by step against an API server, with a clock that only the test advances. */
class ShardingTest {

    private static final LeaseTimes LEASE_TIMES =
            new LeaseTimes(Duration.ofSeconds(15), Duration.ofSeconds(10), Duration.ofSeconds(2));

    /** One resource for each shard. */
    private static final List<Key> KEYS_BY_SHARD = IntStream.range(0, Shards.SHARD_COUNT)
            .mapToObj(shard -> Stream.iterate(0, i -> i + 1)
                    .map(i -> new Key("default", "r" + i))
                    .filter(key -> Shards.shardOf(key) == shard)
                    .findFirst()
                    .orElseThrow())
            .toList();

    private static TestServer server;

    private final List<Replica> replicas = new ArrayList<>();
    private final List<LeaderElection> unshardedReplicas = new ArrayList<>();
    private long elapsedSeconds;

    @BeforeAll
    static void start() {
        server = new TestServer();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @AfterEach
    void deleteLease() {
        lease().delete();
    }

    private static Resource<Lease> lease() {
        return server.client().leases().inNamespace("default").withName("operator");
    }

    private final class Replica implements ShardedWork {

        private final Set<Key> stuckResources = new HashSet<>();
        private final Sharding sharding;
        private @Nullable LeaderElection election;

        Replica() {
            long skew = Duration.ofDays(replicas.size()).toNanos();
            ManualTime time = new ManualTime(() -> skew + nanoTime());
            sharding = new Sharding(
                    "replica-" + replicas.size(),
                    LEASE_TIMES,
                    time,
                    (holder, onStop) -> election = new LeaderElection(
                            server.client(),
                            "default",
                            "operator",
                            Set.of(),
                            holder,
                            LEASE_TIMES,
                            time.clock(),
                            () -> {},
                            onStop),
                    this,
                    () -> {},
                    () -> {});
            replicas.add(this);
        }

        void renew() {
            Objects.requireNonNull(election).tryAcquireOrRenew();
            assertExclusiveShardOwnership();
        }

        void renewAndSync() {
            renew();
            try {
                sharding.loader().syncCaches();
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
            assertExclusiveShardOwnership();
        }

        List<Key> reconciledKeys() {
            return sharding.hasLease()
                    ? KEYS_BY_SHARD.stream().filter(sharding.shards()::isActive).toList()
                    : List.of();
        }

        @Override
        public void resume() {}

        @Override
        public void suspend() {}

        @Override
        public void evictUncachedResources() {}

        @Override
        public void reloadCaches() {}

        @Override
        public void enqueue(Predicate<Key> resources) {}

        @Override
        public Stream<Key> resourcesWithBackgroundTasks() {
            return stuckResources.stream();
        }

        @Override
        public Stream<Key> resourcesBlockingHandoff() {
            return stuckResources.stream();
        }

        @Override
        public void interruptBackgroundTasks(Predicate<Key> resources, Duration timeout) {}
    }

    private long nanoTime() {
        return Duration.ofSeconds(elapsedSeconds).toNanos();
    }

    private LeaderElection addUnshardedReplica() {
        unshardedReplicas.add(new LeaderElection(
                server.client(),
                "default",
                "operator",
                "elected",
                LEASE_TIMES,
                new ManualTime(this::nanoTime).clock(),
                () -> {},
                () -> {}));
        return unshardedReplicas.getLast();
    }

    private void assertExclusiveShardOwnership() {
        List<Key> all = Stream.concat(
                        replicas.stream().flatMap(each -> each.reconciledKeys().stream()),
                        unshardedReplicas.stream()
                                .filter(LeaderElection::isLeading)
                                .flatMap(any -> KEYS_BY_SHARD.stream()))
                .toList();
        assertThat(new HashSet<>(all)).as("no resource has two replicas").hasSameSizeAs(all);
        assertThat(replicas.stream().filter(each -> each.sharding.isLeading())).hasSizeLessThan(2);
    }

    private void runRenewalPeriods(int periods, Replica... running) {
        for (int i = 0; i < periods; i++) {
            elapsedSeconds += 2;
            Stream.of(running).forEach(Replica::renewAndSync);
        }
    }

    private static List<Integer> shardCounts(Replica... running) {
        return Stream.of(running).map(each -> each.reconciledKeys().size()).toList();
    }

    @Test
    void splitsShardsEvenlyWhenReplicasStartTogether() {
        Replica a = new Replica();
        Replica b = new Replica();
        Replica c = new Replica();
        for (int i = 0; i < 5; i++) {
            runRenewalPeriods(1, a, b, c);
            assertThat(shardCounts(a, b, c)).allMatch(share -> share <= 86);
        }
        assertThat(shardCounts(a, b, c)).containsExactly(86, 85, 85);
        assertThat(a.sharding.isLeading()).isTrue();
        assertThat(c.sharding.replicaCount()).isEqualTo(3);
    }

    @Test
    void movesMinimumOfShardsWhenReplicaJoins() {
        Replica a = new Replica();
        Replica b = new Replica();
        runRenewalPeriods(5, a, b);
        List<Key> before = a.reconciledKeys();
        Replica c = new Replica();
        runRenewalPeriods(2, a, b, c);
        assertThat(shardCounts(a, b, c)).containsExactly(86, 85, 85);
        assertThat(before).containsAll(a.reconciledKeys());
        assertThat(KEYS_BY_SHARD.stream().filter(a.sharding.shards()::isCached))
                .containsExactlyElementsOf(a.reconciledKeys());
    }

    @Test
    void doesNotReconcileShardBeforeCacheLoad() {
        Replica a = new Replica();
        for (int i = 0; i < 4; i++) {
            elapsedSeconds += 2;
            a.renew();
        }
        assertThat(a.sharding.shards().ownedShards().size()).isEqualTo(Shards.SHARD_COUNT);
        assertThat(a.sharding.shards().runIfActive(KEYS_BY_SHARD.getFirst(), () -> {}))
                .isFalse();
    }

    @Test
    void retainsShardWithRunningReconciliation() {
        Replica a = new Replica();
        runRenewalPeriods(4, a);
        Replica b = new Replica();
        assertThat(a.sharding.shards().runIfActive(KEYS_BY_SHARD.getLast(), () -> runRenewalPeriods(3, a, b)))
                .isTrue();
        assertThat(shardCounts(a, b)).containsExactly(128, 128);
        assertThat(a.reconciledKeys()).contains(KEYS_BY_SHARD.getLast());
    }

    @Test
    void retainsShardUntilBackgroundTasksStop() {
        Replica a = new Replica();
        runRenewalPeriods(4, a);
        a.stuckResources.addAll(KEYS_BY_SHARD);
        Replica b = new Replica();
        runRenewalPeriods(3, a, b);
        assertThat(shardCounts(a, b)).containsExactly(256, 0);
        a.stuckResources.retainAll(Set.of(KEYS_BY_SHARD.getLast()));
        runRenewalPeriods(1, a, b);
        assertThat(shardCounts(a, b)).containsExactly(128, 128);
        assertThat(a.reconciledKeys()).contains(KEYS_BY_SHARD.getLast());
    }

    @Test
    void pausedReplicaStopsBeforeItsShardsAreTakenOver() {
        Replica a = new Replica();
        Replica b = new Replica();
        runRenewalPeriods(5, a, b);
        Key resource = a.reconciledKeys().getFirst();
        runRenewalPeriods(7, b);
        assertThat(shardCounts(a, b)).containsExactly(0, 128);
        assertThatThrownBy(() -> a.sharding.shards().runIfActive(resource, () -> {}))
                .isInstanceOf(NotLeadingException.class);
        runRenewalPeriods(1, b);
        assertThat(shardCounts(a, b)).containsExactly(0, 256);
        assertThat(b.sharding.isLeading()).isTrue();
        runRenewalPeriods(3, a, b);
        assertThat(shardCounts(a, b)).containsExactly(128, 128);
    }

    @Test
    void rejoinsOnlyAfterRunningReconciliationEnds() {
        Replica a = new Replica();
        runRenewalPeriods(4, a);
        a.sharding.shards().runIfActive(KEYS_BY_SHARD.getFirst(), () -> {
            elapsedSeconds += 11;
            runRenewalPeriods(3, a);
            assertThat(a.sharding.hasLease()).isFalse();
        });
        runRenewalPeriods(1, a);
        assertThat(shardCounts(a)).containsExactly(256);
    }

    @Test
    void shardedAndLeaderElectedReplicasExcludeEachOther() {
        LeaderElection old = addUnshardedReplica();
        Replica a = new Replica();
        for (int i = 0; i < 10; i++) {
            old.tryAcquireOrRenew();
            runRenewalPeriods(1, a);
        }
        assertThat(shardCounts(a)).containsExactly(0);
        runRenewalPeriods(10, a);
        for (int i = 0; i < 10; i++) {
            old.tryAcquireOrRenew();
            runRenewalPeriods(1, a);
        }
        assertThat(shardCounts(a)).containsExactly(256);
        elapsedSeconds += 16;
        old.tryAcquireOrRenew();
        elapsedSeconds += 16;
        old.tryAcquireOrRenew();
        runRenewalPeriods(1, a);
        assertThat(old.isLeading()).isTrue();
        assertThat(shardCounts(a)).containsExactly(0);
    }

    @Test
    void replacesInvalidShardTableOnlyAfterLeaseExpiry() {
        Replica a = new Replica();
        runRenewalPeriods(4, a);
        Lease edited = lease().get();
        edited.getMetadata().getAnnotations().put(ShardTable.SHARDS_ANNOTATION, "{\"x\": {\"shards\": \"9-999\"}}");
        server.client().resource(edited).update();
        runRenewalPeriods(7, a);
        assertThat(shardCounts(a)).containsExactly(0);
        runRenewalPeriods(5, a);
        assertThat(shardCounts(a)).containsExactly(256);
    }

    @Test
    void keepsShardOwnershipExclusiveUnderRandomPauses() {
        Random random = new Random(1);
        Replica[] all = {new Replica(), new Replica(), new Replica(), new Replica()};
        long[] pausedUntil = new long[all.length];
        for (int i = 0; i < 250; i++) {
            elapsedSeconds += random.nextInt(2);
            int next = random.nextInt(all.length);
            if (random.nextInt(15) == 0) {
                pausedUntil[next] = elapsedSeconds + random.nextInt(25);
            } else if (elapsedSeconds >= pausedUntil[next]) {
                all[next].renewAndSync();
            }
        }
        runRenewalPeriods(6, all);
        assertThat(shardCounts(all)).containsOnly(64);
    }

    @Test
    void keepsShardHashAndRangeFormatStable() {
        assertThat(Shards.shardOf(new Key(null, "123456789"))).isEqualTo(0x26);
        assertThat(Shards.of(IntStream.of(0, 1, 2, 7, 255))).hasToString("0-2,7,255");
        assertThat(Shards.parse("0-2,7,255").stream()).containsExactly(0, 1, 2, 7, 255);
        assertThat(Shards.parse("")).isEqualTo(Shards.NONE);
    }
}

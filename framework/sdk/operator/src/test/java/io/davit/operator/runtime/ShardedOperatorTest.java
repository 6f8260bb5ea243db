package io.davit.operator.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.Desired;
import io.davit.operator.External;
import io.davit.operator.Operator;
import io.davit.operator.Resources;
import io.davit.operator.runtime.cluster.OperatorCluster;
import io.davit.operator.runtime.informer.InformerCache;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;

/** Sharded replicas of one operator, as applications. */
@SuppressWarnings("try") // replicas are stopped before the end of their scope
class ShardedOperatorTest {

    private static final List<String> ITEM_NAMES =
            IntStream.range(0, 8).mapToObj(i -> "item-" + i).toList();

    @Operator(name = "notes")
    static class Notes {
        final Set<String> publishedValues = ConcurrentHashMap.newKeySet();

        @Desired
        ConfigMap note(Item item) {
            return new ConfigMapBuilder().addToData("value", item.value()).build();
        }

        @External(keep = true)
        void publish(Item item) {
            publishedValues.add(item.value() + " " + Resources.name(item));
        }
    }

    private static ConfigurableApplicationContext startReplica(TestServer server, boolean sharded) {
        ConfigurableApplicationContext application = server.startApplication(
                List.of(Notes.class),
                "davit.operator.sharding.enabled=" + sharded,
                "davit.operator.leader-election.enabled=true",
                "davit.operator.leader-election.lease-duration=10m",
                "davit.operator.leader-election.renew-deadline=5m",
                "davit.operator.leader-election.retry-period=100ms");
        TestServer.await("the replica is ready", application.getBean(Operators.class)::isStarted);
        return application;
    }

    private static OperatorCluster clusterOf(ConfigurableApplicationContext replica) {
        return replica.getBean(Operators.class).clusters().getFirst();
    }

    private static void awaitShards(int count, ConfigurableApplicationContext replica) {
        TestServer.await(
                count + " shards",
                () -> clusterOf(replica).sharding().orElseThrow().shards().activeShardCount() == count
                        && clusterOf(replica).isIdle());
    }

    private static List<Integer> cachedCounts(ConfigurableApplicationContext replica) {
        return clusterOf(replica).operators().getFirst().discoverCaches().stream()
                .map(InformerCache::size)
                .toList();
    }

    /** Changes every resource, and returns how many of them each replica reconciled. */
    private static List<Integer> updateAllAndCountPerReplica(
            Items items, String value, ConfigurableApplicationContext... replicas) {
        ITEM_NAMES.stream()
                .map(name -> items.apply("notes", name, value))
                .toList()
                .forEach(item -> {
                    items.awaitReadyReason(item, "Reconciled");
                    assertThat(items.get(ConfigMap.class, Resources.name(item)).getData())
                            .containsEntry("value", value);
                });
        List<Integer> counts = new ArrayList<>();
        Stream.of(replicas)
                .forEach(replica -> counts.add((int) replica.getBean(Notes.class).publishedValues.stream()
                        .filter(call -> call.startsWith(value + " "))
                        .count()));
        assertThat(counts.stream().mapToInt(Integer::intValue).sum()).isEqualTo(ITEM_NAMES.size());
        return counts;
    }

    /** The Lease never expires in this test, so each takeover shows that it was released. */
    @Test
    void distributesResourcesDuringRollingUpgradesToAndFromSharding() {
        try (TestServer server = new TestServer()) {
            server.installCrds(Item.class);
            Items items = new Items(server);
            ConfigurableApplicationContext elected = startReplica(server, false);
            TestServer.await("it leads", clusterOf(elected)::isLeading);
            try (elected;
                    ConfigurableApplicationContext first = startReplica(server, true)) {
                assertThat(updateAllAndCountPerReplica(items, "a", elected, first))
                        .containsExactly(8, 0);
                elected.close();
                awaitShards(256, first);

                try (ConfigurableApplicationContext second = startReplica(server, true)) {
                    awaitShards(128, first);
                    awaitShards(128, second);
                    List<Integer> shares = updateAllAndCountPerReplica(items, "b", first, second);
                    assertThat(shares).doesNotContain(0);
                    assertThat(cachedCounts(first)).containsExactly(shares.get(0), shares.get(0));
                    assertThat(cachedCounts(second)).containsExactly(shares.get(1), shares.get(1));
                    assertThat(clusterOf(first).isLeading()).isTrue();
                    assertThat(clusterOf(second).isLeading()).isFalse();

                    try (ConfigurableApplicationContext standby = startReplica(server, false)) {
                        first.close();
                        awaitShards(256, second);
                        assertThat(clusterOf(second).isLeading()).isTrue();
                        assertThat(updateAllAndCountPerReplica(items, "c", second, standby))
                                .containsExactly(8, 0);
                        second.close();
                        assertThat(updateAllAndCountPerReplica(items, "d", standby))
                                .containsExactly(8);
                    }
                }
            }
        }
    }
}

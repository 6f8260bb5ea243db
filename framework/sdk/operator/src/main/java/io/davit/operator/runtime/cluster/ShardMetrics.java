package io.davit.operator.runtime.cluster;

import io.davit.operator.runtime.metrics.Gauges;
import io.davit.operator.runtime.reconcile.startup.RunningOperator;
import io.davit.operator.runtime.sharding.Sharding;
import java.util.List;

/** The gauges of a sharded replica. */
final class ShardMetrics {

    private ShardMetrics() {}

    static void register(Gauges gauges, String lease, Sharding sharding, List<RunningOperator> operators) {
        gauges.register(
                "davit.sharding.shards",
                "The number of shards that this replica reconciles, out of 256",
                "name",
                lease,
                sharding,
                each -> each.shards().activeShardCount());
        gauges.register(
                "davit.sharding.replicas",
                "The number of sharded replicas in the Lease, or 0 if this replica is not among them",
                "name",
                lease,
                sharding,
                Sharding::replicaCount);
        for (RunningOperator operator : operators) {
            gauges.register(
                    "davit.sharding.resources",
                    "The number of resources in this replica's shards",
                    "controller",
                    operator.plan().name(),
                    operator,
                    each -> each.resources().size());
        }
    }
}

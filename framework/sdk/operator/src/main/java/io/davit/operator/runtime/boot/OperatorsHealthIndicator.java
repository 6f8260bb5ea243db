package io.davit.operator.runtime.boot;

import io.davit.operator.runtime.Operators;
import io.davit.operator.runtime.cluster.OperatorCluster;
import io.davit.operator.runtime.sharding.Shards;
import java.util.List;
import org.springframework.boot.health.contributor.AbstractHealthIndicator;
import org.springframework.boot.health.contributor.Health;

/**
 * Up while every operator has started, and every watch of every cluster is connected. A replica that is not the leader
 * is up, too.
 */
final class OperatorsHealthIndicator extends AbstractHealthIndicator {

    private final Operators operators;

    OperatorsHealthIndicator(Operators operators) {
        this.operators = operators;
    }

    @Override
    protected void doHealthCheck(Health.Builder health) {
        boolean healthy = operators.isReady() && operators.clusters().stream().allMatch(OperatorCluster::isHealthy);
        health.status(healthy ? "UP" : "DOWN");
        operators
                .clusters()
                .forEach(cluster -> health.withDetail(
                        cluster.name(),
                        describeConnection(cluster) + describeRole(cluster) + describeForbiddenNamespaces(cluster)));
        operators.startupErrors().forEach((name, error) -> health.withDetail(name, "cannot start: " + error));
    }

    private static String describeConnection(OperatorCluster cluster) {
        List<String> operators = cluster.operatorsNotWatching();
        if (operators.isEmpty()) {
            return cluster.isHealthy() ? "connected" : "disconnected";
        }
        return "disconnected (%s)".formatted(String.join(", ", operators));
    }

    private static String describeRole(OperatorCluster cluster) {
        return cluster.sharding()
                .map(sharding -> ", %d of %d shards%s"
                        .formatted(
                                sharding.shards().activeShardCount(),
                                Shards.SHARD_COUNT,
                                cluster.isLeading() ? ", leader" : ""))
                .orElse(cluster.isLeading() ? ", leader" : ", standby");
    }

    private static String describeForbiddenNamespaces(OperatorCluster cluster) {
        List<String> namespaces = cluster.forbiddenNamespaces();
        return namespaces.isEmpty() ? "" : ", forbidden namespaces: " + String.join(", ", namespaces);
    }
}

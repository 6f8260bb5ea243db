package io.davit.operator.runtime.boot;

import io.davit.operator.runtime.Operators;
import io.davit.operator.runtime.cluster.OperatorCluster;
import io.davit.operator.runtime.explain.Explanation;
import io.davit.operator.runtime.reconcile.startup.RunningOperator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;

/**
 * The Actuator endpoint {@code /actuator/operators}. It lists the application's operators, and explains a resource's
 * last reconciliation at paths such as {@code /actuator/operators/webpages.example.com/default/hello}.
 */
@Endpoint(id = "operators")
public final class OperatorsEndpoint {

    private final Operators operators;

    OperatorsEndpoint(Operators operators) {
        this.operators = operators;
    }

    /** One cluster with its operators. */
    record ClusterView(
            String name, boolean leader, boolean healthy, int waiting, int running, List<OperatorView> operators) {}

    /** One operator. */
    record OperatorView(String name, String type, String resource, String selector) {}

    @ReadOperation
    List<ClusterView> operators() {
        return operators.clusters().stream().map(OperatorsEndpoint::toView).toList();
    }

    /** @param path the operator's name and the resource's namespace and name */
    @ReadOperation
    @Nullable
    Explanation explain(@Selector(match = Selector.Match.ALL_REMAINING) String... path) {
        String resource = String.join("/", List.of(path).subList(1, path.length));
        Optional<Explanation> explanation = operators.clusters().stream()
                .filter(cluster -> cluster.operators().stream()
                        .anyMatch(each -> each.plan().name().equals(path[0])))
                .flatMap(cluster -> cluster.explanations(path[0]).find(resource).stream())
                .findFirst();
        return explanation.orElse(null);
    }

    private static ClusterView toView(OperatorCluster cluster) {
        return new ClusterView(
                cluster.name(),
                cluster.isLeading(),
                cluster.isHealthy(),
                cluster.queueDepth(),
                cluster.activeWorkerCount(),
                cluster.operators().stream().map(OperatorsEndpoint::toView).toList());
    }

    private static OperatorView toView(RunningOperator operator) {
        return new OperatorView(
                operator.plan().name(),
                operator.plan().type().getName(),
                operator.plan().resource().getSimpleName(),
                operator.plan().selector());
    }
}

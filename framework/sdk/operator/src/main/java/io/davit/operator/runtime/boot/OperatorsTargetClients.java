package io.davit.operator.runtime.boot;

import io.davit.operator.client.TargetClients;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.Operators;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.reconcile.placement.TargetReads;
import io.davit.operator.runtime.reconcile.startup.RunningOperator;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The {@link TargetClients} bean.
 *
 * @param operators resolved on use, because the operators may depend on the beans that read
 */
record OperatorsTargetClients(Supplier<Operators> operators) implements TargetClients {

    private record Candidate(RunningOperator operator, Step step) {}

    @Override
    public KubernetesClient forResource(HasMetadata resource) {
        return clientFor(resource, any -> true);
    }

    @Override
    public KubernetesClient forResource(HasMetadata resource, String method) {
        return clientFor(resource, step -> step.name().equals(method));
    }

    /** Of several home clusters, only one has a resource with this UID. */
    private KubernetesClient clientFor(HasMetadata resource, Predicate<Step> named) {
        if (resource.getMetadata().getNamespace() == null
                || resource.getMetadata().getUid() == null) {
            throw new IllegalArgumentException(
                    "%s has no namespace or no UID; pass a namespaced resource from the API server"
                            .formatted(Kind.describe(resource)));
        }
        boolean complete =
                operators.get().isActiveEverywhere() && !operators.get().isEmpty();
        List<Candidate> candidates =
                candidatesFor(resource).filter(each -> named.test(each.step())).toList();
        if (candidates.stream().map(Candidate::step).distinct().count() > 1 || (complete && candidates.isEmpty())) {
            throw new IllegalArgumentException("name one @TargetCluster method of %s, which has %s"
                    .formatted(
                            resource.getKind(),
                            candidatesFor(resource)
                                    .map(each -> each.step().name())
                                    .distinct()
                                    .toList()));
        }
        return candidates.stream()
                .flatMap(each -> each.operator().targetReads().findClient(resource, each.step()).stream())
                .findFirst()
                .orElseThrow(() -> complete
                        ? TargetReads.failure(resource, HttpURLConnection.HTTP_NOT_FOUND, "it no longer exists")
                        : TargetReads.failure(
                                resource, HttpURLConnection.HTTP_UNAVAILABLE, "the operators are not running"));
    }

    private Stream<Candidate> candidatesFor(HasMetadata resource) {
        String kind = HasMetadata.getFullResourceName(resource.getClass());
        return operators.get().clusters().stream()
                .flatMap(cluster -> cluster.operators().stream())
                .filter(operator -> kind.equals(
                        HasMetadata.getFullResourceName(operator.plan().resource())))
                .flatMap(operator -> operator.plan().steps().stream()
                        .filter(Step::selectsTarget)
                        .map(step -> new Candidate(operator, step)));
    }
}

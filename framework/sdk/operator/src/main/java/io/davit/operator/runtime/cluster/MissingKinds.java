package io.davit.operator.runtime.cluster;

import io.davit.model.concurrent.Concurrently;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.runtime.api.Kind;
import io.fabric8.kubernetes.api.model.APIResource;
import io.fabric8.kubernetes.api.model.APIResourceList;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Detects kinds that operators need but the cluster does not serve, before a watch fails on them. */
public final class MissingKinds {

    private static final int DISCOVERY_CONCURRENCY = 8;

    private MissingKinds() {}

    /** Returns the names of the missing kinds, such as {@code webpages.example.com/v1}. */
    public static List<String> find(Collection<OperatorPlan> plans, KubernetesClient client) {
        List<Kind<?>> kinds = plans.stream()
                .flatMap(MissingKinds::requiredKinds)
                .distinct()
                .<Kind<?>>map(Kind::of)
                .toList();
        List<String> versions = kinds.stream().map(Kind::apiVersion).distinct().toList();
        Map<String, List<APIResource>> served = Concurrently.map(
                        versions,
                        DISCOVERY_CONCURRENCY,
                        version -> Map.entry(version, fetchServedResources(version, client)))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        return kinds.stream()
                .filter(kind -> served.getOrDefault(kind.apiVersion(), List.of()).stream()
                        .noneMatch(resource -> resource.getName().equals(kind.plural())))
                .map(kind -> kind.plural() + " of " + kind.apiVersion())
                .toList();
    }

    /** Returns the kinds without which an operator cannot start. */
    public static Stream<Class<? extends HasMetadata>> requiredKinds(OperatorPlan plan) {
        return Stream.concat(
                Stream.of(plan.resource()),
                plan.steps().stream()
                        .filter(step -> !step.isInTarget())
                        .flatMap(step -> step.kinds().stream())
                        .filter(kind -> !plan.toleratesMissingKind(kind)));
    }

    private static List<APIResource> fetchServedResources(String apiVersion, KubernetesClient client) {
        APIResourceList served = client.getApiResources(apiVersion);
        return served == null ? List.of() : served.getResources();
    }
}

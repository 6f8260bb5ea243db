package io.davit.test;

import io.davit.operator.runtime.Operators;
import io.davit.operator.runtime.cluster.OperatorCluster;
import io.davit.operator.runtime.explain.Explanation;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The operators of an application context. They are idle only if the cluster's own controllers are too.
 *
 * @param permissions null if permissions are not checked
 * @param verifiesCaches whether being idle includes having received all watch events, which costs one list request per
 *     watch
 * @param createdNamespaces null if the operators stay in their namespace
 */
record ApplicationOperators(
        Operators operators,
        SharedCluster cluster,
        @Nullable TestedPermissions permissions,
        boolean verifiesCaches,
        @Nullable CreatedNamespaces createdNamespaces,
        Optional<LoadedObjects> loadedObjects,
        TestTargets targets)
        implements RunningOperators {

    ApplicationOperators(
            Operators operators,
            SharedCluster cluster,
            @Nullable TestedPermissions permissions,
            boolean verifiesCaches) {
        this(operators, cluster, permissions, verifiesCaches, null, Optional.empty(), TestTargets.NONE);
    }

    @Override
    public GenericKubernetesResource apply(ObjectRef object, Supplier<GenericKubernetesResource> request) {
        if (createdNamespaces != null) {
            createdNamespaces.serve(object);
        }
        return request.get();
    }

    @Override
    public Optional<String> explainUnwatched(String namespace) {
        return createdNamespaces == null ? Optional.empty() : createdNamespaces.explainUnwatched(namespace);
    }

    @Override
    public boolean isIdle() {
        return operators.isIdle()
                && (createdNamespaces == null || (createdNamespaces.isIdle() && operators.isIdle()))
                && cluster.isIdle()
                && targets.isIdle()
                && (!verifiesCaches || (cachesMatchServer() && operators.isIdle()));
    }

    private boolean cachesMatchServer() {
        try {
            return operators.clusters().stream().allMatch(OperatorCluster::cachesMatchServer);
        } catch (KubernetesClientException e) {
            return false; // For example, while the API server reloads a CRD.
        }
    }

    @Override
    public Optional<String> startupProblem() {
        return operators.startupError();
    }

    @Override
    public Optional<Explanation> explain(ObjectRef resource) {
        String key = (resource.namespace() == null ? "" : resource.namespace() + "/") + resource.name();
        return operators.clusters().stream()
                .flatMap(connected -> connected.operators().stream())
                .filter(operator -> resource.hasKind(operator.plan().resource()))
                .flatMap(operator -> operator.explanations().find(key).stream())
                .findFirst();
    }

    @Override
    public void advanceClock(Duration by) {
        operators.advanceClock(by);
    }

    @Override
    public List<String> describeDeniedRequests() {
        return permissions == null
                ? List.of()
                : Stream.concat(permissions.describeDeniedRequests().stream(), targets.describeDeniedRequests())
                        .toList();
    }

    @Override
    public List<String> unusedPermissions() {
        return permissions == null
                ? List.of()
                : permissions.unusedPermissions().stream()
                        .filter(permission -> !permission.isOnlyForRuntime())
                        .map(permission -> PermissionReport.describe(permission) + " ("
                                + String.join("; ", permission.reasons()) + ")")
                        .toList();
    }
}

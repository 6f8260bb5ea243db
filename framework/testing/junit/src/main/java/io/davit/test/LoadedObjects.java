package io.davit.test;

import io.davit.operator.cache.Key;
import io.davit.operator.runtime.Operators;
import io.davit.operator.runtime.boot.WatchedNamespaces;
import io.davit.operator.runtime.reconcile.startup.RunningOperator;
import io.davit.operator.runtime.state.RedactedState;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The saved objects that a test has loaded. The operators are stopped while they are written, so that none sees a part of
 * them. The cluster's controllers stay stopped, because they would collect, reschedule or heal them.
 *
 * <p>They are written directly into the store, because an operator's decisions depend on fields that no client can set,
 * such as UIDs, generations and managed fields.
 */
final class LoadedObjects {

    private final EmbeddedCluster cluster;
    private final ConfigurableListableBeanFactory beans;
    private final List<String> addedNamespaces = new ArrayList<>();
    private @Nullable StoreOverlay overlay;

    LoadedObjects(EmbeddedCluster cluster, ConfigurableListableBeanFactory beans) {
        this.cluster = cluster;
        this.beans = beans;
    }

    synchronized boolean isLoaded() {
        return overlay != null;
    }

    /** Replaces the loaded objects. The first one is the resource. */
    synchronized void load(List<ObjectNode> objects) {
        ObjectNode resource = objects.getFirst();
        if (StoreOverlay.findKind(cluster, resource).isEmpty()) {
            throw new IllegalArgumentException(
                    "cannot load %s: the cluster has no such kind in %s; does the test run its operator?"
                            .formatted(
                                    StoreOverlay.describe(resource),
                                    resource.path("apiVersion").asString()));
        }
        objects.forEach(this::requireSaved);
        objects.forEach(this::encryptState);
        StoreOverlay next = new StoreOverlay(cluster, objects);
        cluster.stopControllers();
        restartOperators(() -> {
            revert();
            overlay = next;
            next.write();
            objects.stream()
                    .filter(object -> object.equals(resource) || isPrimary(object))
                    .map(object -> object.at("/metadata/namespace").asString(""))
                    .filter(namespace -> !namespace.isEmpty())
                    .distinct()
                    .forEach(this::watch);
        });
    }

    synchronized void unload() {
        if (overlay != null) {
            restartOperators(this::revert);
            cluster.startControllers();
        }
    }

    /** Fails if the resource's operator ignores it, because a test would then pass on the saved status alone. */
    void requireReconciled(HasMetadata resource) {
        List<RunningOperator> operators = runningOperators()
                .filter(each -> HasMetadata.getKind(each.plan().resource()).equals(resource.getKind()))
                .toList();
        String uid = resource.getMetadata().getUid();
        if (!operators.isEmpty()
                && operators.stream()
                        .allMatch(each -> each.report(Key.of(resource), uid).isEmpty())) {
            throw new AssertionError("no operator has reconciled the loaded %s; does it match the selector '%s'?"
                    .formatted(
                            ObjectRef.of(resource), operators.getFirst().plan().selector()));
        }
    }

    private void requireSaved(ObjectNode object) {
        boolean namespaced = StoreOverlay.findKind(cluster, object)
                .filter(kind -> kind.storage().namespaced())
                .isPresent();
        for (String field : namespaced ? List.of("name", "namespace", "uid") : List.of("name", "uid")) {
            if (object.path("metadata").path(field).asString("").isEmpty()) {
                throw new IllegalArgumentException(
                        "cannot load %s, which has no metadata.%s; load a file from davit explain --save, and use apply for manifests"
                                .formatted(StoreOverlay.describe(object), field));
            }
        }
    }

    private void encryptState(ObjectNode object) {
        if (object.at("/metadata/annotations") instanceof ObjectNode annotations) {
            Key key = new Key(
                    object.at("/metadata/namespace").asString(null),
                    object.at("/metadata/name").asString());
            runningOperators()
                    .map(RunningOperator::stateAnnotation)
                    .filter(state -> annotations.has(state.annotationKey()))
                    .forEach(state -> annotations.put(
                            state.annotationKey(),
                            RedactedState.encrypt(
                                    state,
                                    key,
                                    annotations.path(state.annotationKey()).asString())));
        }
    }

    private boolean isPrimary(ObjectNode object) {
        return OperatorKinds.of(beans).primaryKinds().stream()
                .anyMatch(kind ->
                        HasMetadata.getKind(kind).equals(object.path("kind").asString()));
    }

    private void watch(String namespace) {
        WatchedNamespaces watched = beans.getBean(WatchedNamespaces.class);
        if (!watched.names().contains(namespace)) {
            CreatedNamespaces.grantAndWatch(beans, namespace);
            addedNamespaces.add(namespace);
        }
    }

    private void revert() {
        if (overlay != null) {
            overlay.revert();
            overlay = null;
        }
        addedNamespaces.forEach(beans.getBean(WatchedNamespaces.class)::remove);
        addedNamespaces.clear();
    }

    private Stream<RunningOperator> runningOperators() {
        return beans.getBean(Operators.class).clusters().stream().flatMap(each -> each.operators().stream());
    }

    private void restartOperators(Runnable whileStopped) {
        try {
            beans.getBean(Operators.class).reconnect(whileStopped);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while the operators were restarting", e);
        }
    }
}

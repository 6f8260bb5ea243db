package io.davit.test;

import io.davit.operator.runtime.Operators;
import io.davit.operator.runtime.boot.WatchedNamespaces;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceList;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.dsl.NonNamespaceOperation;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.SmartLifecycle;

/**
 * Extends a test's operators to the namespaces that the test or the application has created, as an administrator would: it
 * grants the permissions, and restarts them with a longer list. That happens only for the first of their resources there, so
 * a namespace that only receives dependents still needs the permissions of {@code anyNamespace}.
 */
final class CreatedNamespaces implements SmartLifecycle {

    private static final Executor BACKGROUND =
            task -> Thread.ofVirtual().name("created-namespaces").start(task);

    private final ConfigurableListableBeanFactory beans;
    private final Set<String> createdByApplication = ConcurrentHashMap.newKeySet();
    private final Queue<CompletableFuture<?>> watches = new ConcurrentLinkedQueue<>();

    /** Held while the operators restart. */
    private final Lock lock = new ReentrantLock();

    private volatile boolean stopped;

    CreatedNamespaces(ConfigurableListableBeanFactory beans) {
        this.beans = beans;
    }

    /** Prepares the operators for an object that the test is about to apply. */
    void serve(ObjectRef object) {
        if (object.namespace() instanceof String namespace && wasCreated(namespace) && isReconciled(object)) {
            serve(namespace);
        }
    }

    /** Watches the namespace for its first resource, which the operators themselves may create. */
    void onCreatedByApplication(String namespace) {
        if (createdByApplication.add(namespace)) {
            BACKGROUND.execute(() -> resourcesIn(namespace).forEach(resources -> {
                CompletableFuture<?> first = resources.informOnCondition(found -> !found.isEmpty());
                watches.add(first);
                var unused = first.thenRunAsync(() -> serve(namespace), BACKGROUND);
                if (stopped) {
                    first.cancel(true);
                }
            }));
        }
    }

    /** Returns whether no resource waits for the operators to serve its namespace. */
    boolean isIdle() {
        return createdByApplication.stream()
                .filter(namespace -> !isWatched(namespace))
                .flatMap(this::resourcesIn)
                .allMatch(resources -> resources.list().getItems().isEmpty());
    }

    private void serve(String namespace) {
        lock.lock();
        try {
            Operators operators = beans.getBean(Operators.class);
            if (!stopped && !isWatched(namespace) && operators.isRunning()) {
                operators.reconnect(() -> grantAndWatch(beans, namespace));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while the operators were restarting", e);
        } finally {
            lock.unlock();
        }
    }

    /** Takes effect when the operators reconnect. */
    static void grantAndWatch(ConfigurableListableBeanFactory beans, String namespace) {
        beans.getBean(TestedPermissions.class).requestLog().addNamespace(namespace);
        beans.getBean(OperatorServiceAccount.class).grantInOtherNamespace(namespace);
        beans.getBean(WatchedNamespaces.class).add(namespace);
    }

    /** Says why the operators ignore the resources of a namespace, if they do. */
    Optional<String> explainUnwatched(String namespace) {
        return isWatched(namespace) || createdByApplication.contains(namespace)
                ? Optional.empty()
                : Optional.of(
                        ("The operators do not reconcile resources in namespace %s. Besides the test's own, they serve"
                                        + " the namespaces that they have created. They serve another one once the test has"
                                        + " created it, and then one of their resources in it, with TestCluster.apply.")
                                .formatted(namespace));
    }

    private boolean isWatched(String namespace) {
        return beans.getBean(WatchedNamespaces.class).names().contains(namespace);
    }

    private boolean wasCreated(String namespace) {
        List<ObjectRef> byTest = beans.getBean(TestRun.class).appliedObjects().createdNewestFirst();
        return createdByApplication.contains(namespace)
                || byTest.contains(new ObjectRef("v1", "Namespace", null, namespace));
    }

    /** The test may use another version of the kind than its operator. */
    private boolean isReconciled(ObjectRef object) {
        return namespacedKinds().anyMatch(kind -> HasMetadata.getKind(kind).equals(object.kind()));
    }

    private Stream<Class<? extends HasMetadata>> namespacedKinds() {
        return OperatorKinds.of(beans).primaryKinds().stream().filter(Namespaced.class::isAssignableFrom);
    }

    private Stream<
                    NonNamespaceOperation<
                            GenericKubernetesResource,
                            GenericKubernetesResourceList,
                            Resource<GenericKubernetesResource>>>
            resourcesIn(String namespace) {
        GenericResourceClient client = beans.getBean(TestRun.class).objectAccess();
        return namespacedKinds()
                .map(kind -> client.resources(HasMetadata.getApiVersion(kind), HasMetadata.getKind(kind), namespace));
    }

    @Override
    public void start() {
        stopped = false;
    }

    @Override
    public void stop() {
        lock.lock();
        try {
            stopped = true;
            watches.forEach(watch -> watch.cancel(true));
        } finally {
            lock.unlock();
        }
    }

    @Override
    public boolean isRunning() {
        return !stopped;
    }
}

package io.davit.operator.runtime.cluster;

import io.davit.operator.runtime.informer.SelectedNamespaces;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.javaoperatorsdk.operator.api.monitoring.Metrics;
import io.javaoperatorsdk.operator.api.reconciler.Constants;
import io.javaoperatorsdk.operator.api.reconciler.RetryInfo;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Holds back the reconciliations of java-operator-sdk in namespaces that are not {@linkplain SelectedNamespaces
 * selected}. That library merges further events into a reconciliation that has not run, and reads the latest version of
 * the resource when it does.
 *
 * <p>Its own {@code changeNamespaces} would empty the caches under running reconciliations. Its tasks do not reveal
 * their resource, but it reports each one to the {@link Metrics} on the thread that then submits it.
 */
final class JosdkNamespaceGate implements Metrics {

    private record Reconciliation(String controller, ResourceID resource) {
        Reconciliation(ResourceID resource, Map<String, Object> metadata) {
            this(String.valueOf(metadata.get(Constants.CONTROLLER_NAME)), resource);
        }

        @Nullable
        String namespace() {
            return resource.getNamespace().orElse(null);
        }
    }

    private static final ThreadLocal<Reconciliation> SUBMITTED = new ThreadLocal<>();

    private final SelectedNamespaces selected;
    private final JosdkMetrics metrics;
    private final Map<Reconciliation, Runnable> heldBack = new HashMap<>();

    JosdkNamespaceGate(SelectedNamespaces selected, JosdkMetrics metrics) {
        this.selected = selected;
        this.metrics = metrics;
    }

    @Override
    public void reconciliationSubmitted(HasMetadata resource, @Nullable RetryInfo retry, Map<String, Object> metadata) {
        SUBMITTED.set(new Reconciliation(ResourceID.fromResource(resource), metadata));
    }

    @Override
    public synchronized void cleanupDone(ResourceID deleted, Map<String, Object> metadata) {
        heldBack.remove(new Reconciliation(deleted, metadata));
    }

    /** Returns the task that this thread is submitting, with a check of its namespace for the time when it starts. */
    Runnable guard(Runnable task) {
        Reconciliation reconciliation = SUBMITTED.get();
        SUBMITTED.remove();
        return reconciliation == null ? task : () -> runIfSelected(reconciliation, task);
    }

    /** Removes and returns the tasks that wait for a namespace. */
    synchronized List<Runnable> release(String namespace) {
        List<Runnable> released = new ArrayList<>();
        heldBack.forEach((reconciliation, task) -> {
            if (namespace.equals(reconciliation.namespace())) {
                released.add(() -> runIfSelected(reconciliation, task));
            }
        });
        heldBack.keySet().removeIf(reconciliation -> namespace.equals(reconciliation.namespace()));
        return released;
    }

    private void runIfSelected(Reconciliation reconciliation, Runnable task) {
        synchronized (this) {
            if (!selected.contains(reconciliation.namespace())) {
                heldBack.put(reconciliation, task);
                metrics.removeFromQueue(reconciliation.controller(), reconciliation.resource());
                return;
            }
        }
        task.run();
    }
}

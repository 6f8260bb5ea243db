package io.davit.operator.runtime.reconcile.queue;

import io.davit.operator.cache.Key;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.api.UncachedMetadataReader;
import io.davit.operator.runtime.apply.StaleObjectException;
import io.davit.operator.runtime.reconcile.MethodStates;
import io.davit.operator.runtime.reconcile.component.Component;
import io.davit.operator.runtime.reconcile.external.Effects;
import io.davit.operator.runtime.reconcile.step.CurrentResource;
import io.davit.operator.runtime.reconcile.task.TaskMethod;
import io.davit.operator.runtime.status.Problem;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stores the outcomes of the tasks that have ended after the workers stopped, so that the next process does not repeat them. */
public record TaskShutdown(
        ApiClient api,
        Kind<HasMetadata> kind,
        ResourceStates states,
        CurrentResource.Factory resources,
        Effects.Factory effects,
        InstantSource clock)
        implements Component {

    private static final Logger LOG = LoggerFactory.getLogger(TaskShutdown.class);
    private static final int MAX_ATTEMPTS = 3;
    private static final Problem STOPPED =
            new Problem(null, Problem.Severity.WAITING, Problem.PROGRESSING, "waits for the operator to restart");

    private static final Problem UNSERVED = new Problem(
            null, Problem.Severity.WAITING, Problem.PROGRESSING, "waits until an operator serves its namespace again");

    /** The calls must have stopped. */
    @Override
    public void close() {
        for (Map.Entry<Key, ResourceState> each : states.entries()) {
            if (!tryStore(each.getKey(), each.getValue(), STOPPED)) {
                return; // each request to an unreachable server would delay the shutdown
            }
        }
    }

    /** Stores the outcomes of one resource, whose namespace has stopped matching the selector. */
    void storeOutcomesOfUnserved(Key key) {
        tryStore(key, states.getOrCreate(key), UNSERVED);
    }

    /** Returns false if the API server is unreachable. */
    private boolean tryStore(Key key, ResourceState state, Problem cause) {
        MethodStates methods = state.idleMethodStates();
        try {
            if (methods != null && methods.tasks().values().stream().anyMatch(TaskMethod::hasUnstoredOutcome)) {
                store(key, state, methods, cause);
            }
            return true;
        } catch (RuntimeException e) {
            LOG.warn("Could not store the outcome of a task of {}: {}", key, e.getMessage());
            return !(e instanceof KubernetesClientException failure && failure.getStatus() == null);
        }
    }

    private void store(Key key, ResourceState state, MethodStates methods, Problem cause) {
        // An operator may have only the permission to list.
        String path = kind.path(key.namespace()) + "?fieldSelector="
                + URLEncoder.encode(UncachedMetadataReader.nameSelector(key.name()), StandardCharsets.UTF_8);
        for (int attempt = 1; ; attempt++) {
            try {
                api.list(path, kind.type()).items().stream()
                        .filter(live -> state.bindToUid(live.getMetadata().getUid()))
                        .forEach(live -> write(api.observed(live, ""), methods, cause));
                return;
            } catch (StaleObjectException e) {
                if (attempt == MAX_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    private void write(HasMetadata resource, MethodStates methods, Problem cause) {
        CurrentResource current = resources.track(resource, methods.external().store());
        effects.resume(current, methods.external(), methods.tasks(), clock.instant())
                .storeOutcomes(cause);
    }
}

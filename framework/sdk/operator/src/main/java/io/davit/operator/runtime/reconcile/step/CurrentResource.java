package io.davit.operator.runtime.reconcile.step;

import io.davit.operator.cache.Key;
import io.davit.operator.runtime.informer.InformerCache;
import io.davit.operator.runtime.state.StateAnnotation;
import io.davit.operator.runtime.state.StateStore;
import io.davit.operator.runtime.status.StatusWriter;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.Objects;

/** The latest version of the resource that a reconciliation may base its writes on. */
public final class CurrentResource {
    private final StateStore store;
    private final StatusWriter<?> statusWriter;
    private final InformerCache<HasMetadata> cache;
    private HasMetadata resource;

    public CurrentResource(
            HasMetadata resource, StateStore store, StatusWriter<?> statusWriter, InformerCache<HasMetadata> cache) {
        this.resource = resource;
        this.store = store;
        this.statusWriter = statusWriter;
        this.cache = cache;
    }

    /** Returns the resource as the operator's last write left it, unless another client has changed it too. */
    public HasMetadata get() {
        resource = store.findNewerVersion(resource)
                .filter(this::differsOnlyInState)
                .orElse(resource);
        return resource;
    }

    /** Continues with the response to a write that had a {@code resourceVersion} precondition. */
    public void wrote(HasMetadata response) {
        resource = response;
        // A resource that has left the selector must not return to the cache.
        if (cache.get(Key.of(response)).isPresent()) {
            cache.wrote(response);
        }
    }

    private boolean differsOnlyInState(HasMetadata written) {
        ObjectMeta before = store.withoutStamps(resource).getMetadata();
        ObjectMeta after = store.withoutStamps(written).getMetadata();
        return Objects.equals(before.getGeneration(), after.getGeneration())
                && Objects.equals(before.getDeletionTimestamp(), after.getDeletionTimestamp())
                && Objects.equals(before.getLabels(), after.getLabels())
                && StateAnnotation.annotationsWithoutState(before)
                        .equals(StateAnnotation.annotationsWithoutState(after))
                && statusWriter.storedConditions(resource).equals(statusWriter.storedConditions(written));
    }
}

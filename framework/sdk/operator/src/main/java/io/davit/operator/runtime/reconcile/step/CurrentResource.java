package io.davit.operator.runtime.reconcile.step;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.cache.Key;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.apply.ConditionalPatch;
import io.davit.operator.runtime.informer.InformerCache;
import io.davit.operator.runtime.state.StateAnnotation;
import io.davit.operator.runtime.state.StateStore;
import io.davit.operator.runtime.status.StatusReader;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.Objects;

/**
 * The latest version of the resource that a reconciliation may base its writes on, and the writer of its metadata. Only
 * the {@link StateStore} writes by itself, because background calls use it.
 */
public final class CurrentResource {
    private final Factory operator;
    private final StateStore store;
    private HasMetadata resource;

    /** What the resources of one operator share. */
    public record Factory(
            ApiClient api, String fieldManager, StatusReader statusReader, InformerCache<HasMetadata> cache) {

        public CurrentResource track(HasMetadata resource, StateStore store) {
            return new CurrentResource(this, resource, store);
        }
    }

    private CurrentResource(Factory operator, HasMetadata resource, StateStore store) {
        this.operator = operator;
        this.resource = resource;
        this.store = store;
    }

    /** Returns the resource as the operator's last write left it, unless another client has changed it too. */
    public HasMetadata get() {
        resource = store.findNewerVersion(resource)
                .filter(this::differsOnlyInState)
                .orElse(resource);
        return resource;
    }

    /**
     * Sends a merge patch for the metadata, and continues with the response.
     *
     * @param read the version from which the patch was computed
     * @throws StaleObjectException if the resource has changed since, or is gone
     */
    public void patchMetadata(HasMetadata read, ObjectNode metadata) {
        wrote(merge(read, metadata));
    }

    /** Like {@link #patchMetadata}, but the watch event enqueues nothing even if it arrives before the response. */
    public void patchMetadataThroughCache(HasMetadata read, ObjectNode metadata) {
        wrote(operator.cache().write(Key.of(read), () -> merge(read, metadata)));
    }

    private HasMetadata merge(HasMetadata read, ObjectNode metadata) {
        ObjectNode patch = metadata.objectNode().set("metadata", metadata);
        return ConditionalPatch.merge(operator.api(), operator.fieldManager(), read, patch);
    }

    /** Continues with the response to a write that had a {@code resourceVersion} precondition. */
    public void wrote(HasMetadata response) {
        resource = response;
        // A resource that has left the selector must not return to the cache.
        if (operator.cache().get(Key.of(response)).isPresent()) {
            operator.cache().wrote(response);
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
                && operator.statusReader()
                        .storedConditions(resource)
                        .equals(operator.statusReader().storedConditions(written));
    }
}

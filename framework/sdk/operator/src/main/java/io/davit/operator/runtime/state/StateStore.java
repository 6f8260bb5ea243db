package io.davit.operator.runtime.state;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.Stalled;
import io.davit.operator.cache.Key;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.api.UncachedMetadataReader;
import io.davit.operator.runtime.apply.StaleObjectException;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the {@link StateRecord} of one resource. Every write has a {@code resourceVersion} precondition, so
 * a replica with a stale cache can neither begin work nor overwrite a result.
 *
 * <p>If a client removes the annotation or puts back an older value, the next write repairs it.
 */
public final class StateStore {
    private static final int MAX_CONFLICT_ATTEMPTS = 5;

    private final ApiClient api;
    private final StateAnnotation stateAnnotation;
    private final Kind<?> kind;
    private final Key key;
    private final String uid;
    private final Lock lock = new ReentrantLock();

    /** Changes that describe what has already happened, and that are therefore kept until a write succeeds. */
    private final List<Consumer<StateRecord>> pendingChanges = new CopyOnWriteArrayList<>();

    private volatile StateRecord storedState = StateRecord.empty();

    /** The response to the last write, until the cache has caught up. */
    private volatile @Nullable HasMetadata lastWritten;

    private long resourceVersion;
    private boolean annotationNeedsRewrite;

    public StateStore(ApiClient api, StateAnnotation stateAnnotation, HasMetadata resource) {
        this.api = api;
        this.stateAnnotation = stateAnnotation;
        this.kind = Kind.of(resource);
        this.key = Key.of(resource);
        this.uid = resource.getMetadata().getUid();
    }

    /** Reads the record from a version of the resource, unless a later one is known. */
    public void loadIfNewer(ObjectMeta metadata) {
        withLock(() -> {
            if (parseResourceVersion(metadata) > resourceVersion) {
                StateRecord record = Optional.ofNullable(stateAnnotation.rawValue(metadata))
                        .flatMap(value -> stateAnnotation.decrypt(key, value))
                        .orElseGet(StateRecord::empty);
                annotationNeedsRewrite = record.revision() < storedState.revision();
                if (!annotationNeedsRewrite) {
                    storedState = record;
                }
                resourceVersion = parseResourceVersion(metadata);
            }
            if (parseResourceVersion(metadata) == resourceVersion) {
                lastWritten = null;
            }
        });
    }

    /** Returns a copy of the record, including unsaved changes. */
    public StateRecord currentState() {
        List<Consumer<StateRecord>> changes = List.copyOf(pendingChanges); // first, because a write clears them last
        StateRecord state = storedState.copy();
        changes.forEach(change -> change.accept(state));
        return state;
    }

    /** Returns the version of the resource that this store has written since, if there is one. */
    public <P extends HasMetadata> Optional<P> findNewerVersion(P resource) {
        return Optional.ofNullable(lastWritten)
                .filter(each -> parseResourceVersion(each.getMetadata()) > parseResourceVersion(resource.getMetadata()))
                .map(Kind.of(resource).type()::cast);
    }

    /**
     * Stores a decision, unless it changes nothing.
     *
     * @throws StaleObjectException if the resource has changed since it was observed
     */
    public void update(Consumer<StateRecord> change) {
        withLock(() -> {
            StateRecord next = currentState();
            change.accept(next);
            if (annotationNeedsRewrite || !next.isPersisted() || !next.hasSameContent(storedState)) {
                write(next);
            }
            pendingChanges.clear();
        });
    }

    /** @throws Stalled if the change would exceed the size limit */
    public void checkSizeLimit(Consumer<StateRecord> change) {
        StateRecord next = currentState();
        change.accept(next);
        if (next.exceedsResultSizeLimit()) {
            throw new Stalled(
                    "ResultNotStored",
                    "the results exceed 64 KiB of JSON; return only what identifies the external resource");
        }
    }

    /** Stores a fact, even if the resource has changed. If that fails, the next write includes it. */
    public void updateUnconditionally(Consumer<StateRecord> change) {
        withLock(() -> {
            pendingChanges.add(change);
            flush();
        });
    }

    /** Writes the unsaved changes and repairs the annotation, if either is necessary. */
    public void flush() {
        withLock(() -> {
            for (int attempt = 1; annotationNeedsRewrite || !pendingChanges.isEmpty(); attempt++) {
                try {
                    update(state -> {});
                } catch (StaleObjectException e) {
                    if (attempt == MAX_CONFLICT_ATTEMPTS) {
                        throw e;
                    }
                    loadIfNewer(UncachedMetadataReader.fetch(api, kind, key.namespace(), key.name())
                            .filter(live -> uid.equals(live.getUid()))
                            .orElseThrow(() -> e));
                }
            }
        });
    }

    private void write(StateRecord next) {
        next.incrementRevision();
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        patch.putObject("metadata")
                .put("resourceVersion", Long.toString(resourceVersion))
                .putObject("annotations")
                .put(stateAnnotation.annotationKey(), stateAnnotation.encrypt(key, next));
        ObjectMeta target = new ObjectMetaBuilder()
                .withNamespace(key.namespace())
                .withName(key.name())
                .build();
        try {
            HasMetadata response = api.merge(kind, target, patch, stateAnnotation.operatorName());
            resourceVersion = parseResourceVersion(response.getMetadata());
            lastWritten = response;
            storedState = next;
            annotationNeedsRewrite = false;
        } catch (KubernetesClientException e) {
            throw e.getCode() == 409 || e.getCode() == 404
                    ? new StaleObjectException(kind.describe(key.namespace(), key.name()))
                    : e;
        }
    }

    private static long parseResourceVersion(ObjectMeta metadata) {
        return Long.parseLong(metadata.getResourceVersion());
    }

    /** On Java 21, a request inside {@code synchronized} would pin the virtual thread's carrier. */
    private void withLock(Runnable action) {
        lock.lock();
        try {
            action.run();
        } finally {
            lock.unlock();
        }
    }
}

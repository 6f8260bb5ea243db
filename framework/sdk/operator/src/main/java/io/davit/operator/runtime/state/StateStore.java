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
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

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

    private final WebhookStamps annotationStamps = new WebhookStamps();
    private final WebhookStamps labelStamps = new WebhookStamps();
    private final BooleanSupplier canEncrypt;

    /** Why the record is unknown; null if it is known. */
    private volatile @Nullable StoredState unknown;

    /** Null if the resource lacks that annotation. */
    private volatile @Nullable List<String> unrecordedCalls;

    private OptionalLong provenMilestone = OptionalLong.empty();
    private Map<String, String> annotations = Map.of();
    private Map<String, String> labels = Map.of();
    private long resourceVersion;
    private boolean annotationNeedsRewrite;

    /** @param canEncrypt whether there is a key for a first record, or one may be created */
    public StateStore(
            ApiClient api, StateAnnotation stateAnnotation, BooleanSupplier canEncrypt, HasMetadata resource) {
        this.canEncrypt = canEncrypt;
        this.api = api;
        this.stateAnnotation = stateAnnotation;
        this.kind = Kind.of(resource);
        this.key = Key.of(resource);
        this.uid = resource.getMetadata().getUid();
    }

    /** Reads the record from a version of the resource, unless a later one is known. */
    public void loadIfNewer(ObjectMeta metadata, OptionalLong proven) {
        withLock(() -> {
            long version = parseResourceVersion(metadata);
            if (version > resourceVersion || (version == resourceVersion && !isKnown())) {
                provenMilestone = proven;
                load(metadata);
            }
            if (version == resourceVersion) {
                lastWritten = null;
            }
        });
    }

    private void load(ObjectMeta metadata) {
        StoredState read = stateAnnotation.read(key, metadata);
        StoredState state = read.resolve(storedState, provenMilestone);
        if (state instanceof StoredState.Known(StateRecord record)) {
            unknown = record.isPersisted() || canEncrypt.getAsBoolean() ? null : new StoredState.NoKey();
            storedState = record;
        } else {
            unknown = state;
        }
        observe(metadata);
        annotationNeedsRewrite = !state.equals(read) || unrecordedCalls != null;
    }

    private void observe(ObjectMeta metadata) {
        resourceVersion = parseResourceVersion(metadata);
        annotations = orEmpty(metadata.getAnnotations());
        labels = orEmpty(metadata.getLabels());
        String names = annotations.get(stateAnnotation.unrecordedCallsKey());
        unrecordedCalls = names == null ? null : List.of(StringUtils.tokenizeToStringArray(names, ","));
    }

    public boolean isKnown() {
        return unknown == null;
    }

    public StoredState state() {
        return unknown instanceof StoredState cause ? cause : new StoredState.Known(currentState());
    }

    /** Returns whether the operator has stored anything for this resource, readable or not. */
    public boolean hasRecord() {
        return storedState.isPersisted()
                || unrecordedCalls != null
                || !(isKnown() || unknown instanceof StoredState.NoKey);
    }

    /** Returns the milestone of what has been written, without unsaved changes. */
    public long storedMilestone() {
        return storedState.milestone();
    }

    /** Returns a copy of the record, including unsaved changes. While it is unknown, this has only what happened since. */
    public StateRecord currentState() {
        List<Consumer<StateRecord>> changes = List.copyOf(pendingChanges); // first, because a write clears them last
        List<String> begun = unrecordedCalls;
        StateRecord state = isKnown() ? storedState.copy() : StateRecord.empty();
        changes.forEach(change -> change.accept(state));
        if (begun != null) {
            state.resetFinishedCleanups();
            begun.forEach(method -> state.markStarted(method, uid));
        }
        return state;
    }

    /** Stores, in plain text, that methods are about to be called while the record is unknown. */
    public void noteUnrecordedCalls(List<String> methods) {
        withLock(() -> {
            Set<String> all = new TreeSet<>(Objects.requireNonNullElse(unrecordedCalls, List.of()));
            if (all.addAll(methods) || unrecordedCalls == null) {
                observe(patchAnnotations(JsonNodeFactory.instance
                        .objectNode()
                        .put(stateAnnotation.unrecordedCallsKey(), String.join(",", all))));
            }
        });
    }

    /** Returns the resource without the changes that admission webhooks have made to this store's writes. */
    public HasMetadata withoutStamps(HasMetadata resource) {
        if (annotationStamps.isEmpty() && labelStamps.isEmpty()) {
            return resource;
        }
        ObjectNode tree = api.tree(resource);
        ObjectNode metadata = tree.withObjectProperty("metadata");
        metadata.set(
                "annotations",
                api.valueTree(annotationStamps.removeFrom(
                        orEmpty(resource.getMetadata().getAnnotations()))));
        metadata.set(
                "labels",
                api.valueTree(
                        labelStamps.removeFrom(orEmpty(resource.getMetadata().getLabels()))));
        return api.value(tree, resource.getClass());
    }

    private static Map<String, String> orEmpty(@Nullable Map<String, String> entries) {
        return entries == null ? Map.of() : entries;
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
     * @throws StaleObjectException if the resource has changed since it was observed, or its record has become unknown
     */
    public void update(Consumer<StateRecord> change) {
        withLock(() -> {
            if (!isKnown()) {
                throw new StaleObjectException(kind.describe(key.namespace(), key.name()));
            }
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
            for (int attempt = 1; isKnown() && (annotationNeedsRewrite || !pendingChanges.isEmpty()); attempt++) {
                try {
                    update(state -> {});
                } catch (StaleObjectException e) {
                    if (attempt == MAX_CONFLICT_ATTEMPTS) {
                        throw e;
                    }
                    loadIfNewer(
                            UncachedMetadataReader.fetch(api, kind, key.namespace(), key.name())
                                    .filter(live -> uid.equals(live.getUid()))
                                    .orElseThrow(() -> e),
                            provenMilestone);
                }
            }
        });
    }

    private void write(StateRecord next) {
        next.incrementRevision();
        ObjectNode changes = JsonNodeFactory.instance
                .objectNode()
                .put(stateAnnotation.annotationKey(), stateAnnotation.encrypt(key, next));
        if (unrecordedCalls != null) {
            changes.putNull(stateAnnotation.unrecordedCallsKey());
        }
        ObjectMeta written = patchAnnotations(changes);
        storedState = next;
        annotationNeedsRewrite = false;
        observe(written);
    }

    private ObjectMeta patchAnnotations(ObjectNode changes) {
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        patch.putObject("metadata")
                .put("resourceVersion", Long.toString(resourceVersion))
                .set("annotations", changes);
        ObjectMeta target = new ObjectMetaBuilder()
                .withNamespace(key.namespace())
                .withName(key.name())
                .build();
        try {
            HasMetadata response = api.merge(kind, target, patch, stateAnnotation.operatorName());
            annotationStamps.learn(annotations, orEmpty(response.getMetadata().getAnnotations()));
            labelStamps.learn(labels, orEmpty(response.getMetadata().getLabels()));
            lastWritten = response;
            return response.getMetadata();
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

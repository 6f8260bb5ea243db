package io.davit.operator.runtime.apply;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.Waiting;
import io.davit.operator.cache.Key;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.ApiClient.Mode;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.api.ObservedMeta;
import io.davit.operator.runtime.informer.InformerCache;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Applies the desired objects of one operator with server-side apply.
 *
 * <p>It skips the write if the digest of the desired object matches that of the fields recorded as applied. If they
 * differ for no known reason, for example after a restart when the API server normalizes a value, it checks once with a
 * dry run and caches the result.
 */
public final class Applier {

    /** A {@code resourceVersion} that no object has, so an apply with it succeeds only if the object does not exist. */
    private static final String CREATE_ONLY_VERSION = "1";

    private static final int MAX_WRITES = 20;

    private final ApiClient api;
    private final OwnershipMetadata metadata;
    private final ManifestWriter manifests;
    private final Ownership ownership;
    private final Map<String, ApplyHistory> histories = new ConcurrentHashMap<>();

    public Applier(ApiClient api, OwnershipMetadata metadata, Ownership ownership) {
        this.ownership = ownership;
        this.api = api;
        this.metadata = metadata;
        this.manifests = new ManifestWriter(api, metadata);
    }

    /**
     * Reconciles one object to its desired state.
     *
     * @param decidedFrom the previous result that was passed to the method, if the desired state depends on it
     * @param method the method's name for messages
     */
    public <T extends HasMetadata> ApplyResult<T> apply(
            T desired,
            Key key,
            HasMetadata resource,
            ComponentSettings settings,
            @Nullable List<T> decidedFrom,
            String method,
            InformerCache<T> informerCache) {
        Kind<T> kind = Kind.of(desired);
        T live = informerCache.get(key).orElse(null);
        Manifest manifest = manifests.write(desired, key, resource, settings, live, method);
        String cacheKey = kind.plural() + "/" + key;
        if (live == null) {
            T created;
            try {
                created = create(kind, manifest, resource, settings, informerCache);
            } catch (StaleObjectException e) {
                if (e.isAdoption()
                        && decidedFrom == null
                        && informerCache.get(key).isPresent()) {
                    return apply(desired, key, resource, settings, null, method, informerCache);
                }
                throw e;
            }
            recordApply(cacheKey, manifest.digest(), digestOf(created), true);
            return new ApplyResult<>(created, ApplyResult.Outcome.CREATED, List.of());
        }
        requireUsable(live, resource, settings, informerCache);

        if (isUpToDate(cacheKey, manifest, live)) {
            return new ApplyResult<>(live, ApplyResult.Outcome.UNCHANGED, List.of());
        }
        ApplyHistory before = histories.get(cacheKey);
        if (before == null && matchesOnServer(kind, manifest, live)) {
            recordApply(cacheKey, manifest.digest(), digestOf(live), false);
            return new ApplyResult<>(live, ApplyResult.Outcome.UNCHANGED, List.of());
        }
        List<String> fields = FieldDiff.between(manifest.tree(), api.tree(live));
        if (before != null && before.isLoop(MAX_WRITES, System.nanoTime())) {
            throw new WriteLoopException(describeCause(kind, manifest, before, fields, method));
        }
        ObjectNode body = decidedFrom == null
                ? manifest.withUidOf(live)
                : manifest.withResourceVersion(baseResourceVersion(decidedFrom, live));
        T response;
        try {
            response = update(kind, body, live, informerCache);
        } catch (KubernetesClientException e) {
            Optional<String> strategy = StrategyChange.findStrategyField(e, manifest);
            if (strategy.isPresent()) {
                StrategyChange.perform(api, live, strategy.get(), manifest, metadata.operatorName());
                response = update(kind, manifest.withUidOf(live), live, informerCache);
            } else if (settings.recreate() && Recreation.isForImmutableField(e)) {
                Manifest replacement = manifests.write(desired, key, resource, settings, null, method);
                T created = recreate(kind, replacement, live, resource, settings, informerCache);
                recordApply(cacheKey, replacement.digest(), digestOf(created), true);
                return new ApplyResult<>(created, ApplyResult.Outcome.CREATED, fields);
            } else {
                throw e;
            }
        }

        boolean same = response.getMetadata()
                .getResourceVersion()
                .equals(live.getMetadata().getResourceVersion());
        recordApply(cacheKey, manifest.digest(), digestOf(response), !same);
        return new ApplyResult<>(response, same ? ApplyResult.Outcome.UNCHANGED : ApplyResult.Outcome.CHANGED, fields);
    }

    /** Deletes an object that is no longer desired, unless it has changed since it was read. */
    public void delete(HasMetadata object, InformerCache<?> informerCache) {
        ownership.delete(object, DeletionPropagation.BACKGROUND, informerCache);
        forget(object);
    }

    /** Discards the cached state of a deleted object. */
    public void forget(HasMetadata object) {
        histories.remove(Kind.of(object).plural() + "/" + Key.of(object));
    }

    /**
     * Returns the {@code resourceVersion} on which the desired state is based, so that a newer one is not overwritten.
     */
    private static <T extends HasMetadata> String baseResourceVersion(List<T> decidedFrom, T live) {
        return decidedFrom.stream()
                .filter(object -> Key.of(object).equals(Key.of(live)))
                .map(object -> object.getMetadata().getResourceVersion())
                .findFirst()
                .orElseThrow(() -> new StaleObjectException(Kind.describe(live)));
    }

    private boolean isUpToDate(String cacheKey, Manifest manifest, HasMetadata live) {
        long applied = digestOf(live);
        if (applied == manifest.digest()) {
            return true;
        }
        ApplyHistory history = histories.get(cacheKey);
        return history != null && history.desiredDigest() == manifest.digest() && history.appliedDigest() == applied;
    }

    private <T extends HasMetadata> boolean matchesOnServer(Kind<T> kind, Manifest manifest, T live) {
        try {
            T response = api.apply(kind, manifest.tree(), metadata.operatorName(), Mode.DRY_RUN);
            return digestOf(response) == digestOf(live)
                    && response.getMetadata()
                            .getResourceVersion()
                            .equals(live.getMetadata().getResourceVersion());
        } catch (KubernetesClientException e) {
            if (e.getCode() == 422) {
                return false; // the write handles it, as it does without a restart
            }
            throw e;
        }
    }

    private <T extends HasMetadata> T create(
            Kind<T> kind,
            Manifest manifest,
            HasMetadata resource,
            ComponentSettings settings,
            InformerCache<T> informerCache) {
        Key key = manifest.key();
        try {
            return informerCache.write(
                    key,
                    () -> api.apply(
                            kind,
                            manifest.withResourceVersion(CREATE_ONLY_VERSION),
                            metadata.operatorName(),
                            Mode.WRITE));
        } catch (KubernetesClientException e) {
            if (e.getCode() != 409) {
                throw e;
            }
            api.find(kind, key.namespace(), key.name()).ifPresent(found -> {
                requireUsable(found, resource, settings, informerCache);
                // The informer sees only labeled objects, so a missing label must be added.
                if (ownership.claim(found, resource, settings, informerCache)) {
                    throw StaleObjectException.adopted(Kind.describe(found));
                }
            });
            throw new StaleObjectException(kind.describe(key.namespace(), key.name()));
        }
    }

    private <T extends HasMetadata> T update(Kind<T> kind, ObjectNode body, T live, InformerCache<T> informerCache) {
        try {
            return informerCache.write(Key.of(live), () -> api.apply(kind, body, metadata.operatorName(), Mode.WRITE));
        } catch (KubernetesClientException e) {
            boolean replaced = Recreation.causes(e).stream()
                    .anyMatch(cause -> cause.getField().equals("metadata.uid"));
            throw e.getCode() == 409 || replaced ? new StaleObjectException(Kind.describe(live)) : e;
        }
    }

    /**
     * Deletes the object and, if possible, creates its replacement immediately, because the next reconciliation could
     * not read values from the old object.
     */
    private <T extends HasMetadata> T recreate(
            Kind<T> kind,
            Manifest replacement,
            T live,
            HasMetadata resource,
            ComponentSettings settings,
            InformerCache<T> informerCache) {
        Recreation.validate(api, kind, replacement);
        ownership.verifyOwner(resource);
        ownership.delete(live, Recreation.propagation(settings, replacement.tree(), api.tree(live)), informerCache);
        try {
            return create(kind, replacement, resource, settings, informerCache);
        } catch (Waiting terminating) {
            throw new Waiting(
                    "Recreating", Kind.describe(live) + " is being recreated because an immutable field changed");
        }
    }

    /** Makes the resource wait if the existing object has another owner or is being deleted. */
    private void requireUsable(
            HasMetadata live, HasMetadata resource, ComponentSettings settings, InformerCache<?> informerCache) {
        if (!metadata.canAdopt(live, resource, settings)) {
            String remedy = metadata.resourceOf(live)
                    .map(other -> "it belongs to %s, so choose another name"
                            .formatted(metadata.resourceKind().describe(other.namespace(), other.name())))
                    .orElse("delete it or choose another name");
            throw new Waiting(
                    "Exists",
                    "%s already exists and does not belong to %s %s; %s"
                            .formatted(
                                    Kind.describe(live),
                                    resource.getKind(),
                                    resource.getMetadata().getName(),
                                    remedy));
        }
        if (metadata.isOrphaned(live, resource)) {
            if (OwnershipMetadata.ownerReferences(live).size() == 1 && !metadata.isRetained(live, settings)) {
                ownership.verifyOwner(resource);
                delete(live, informerCache);
            }
            throw new Waiting(
                    "Terminating",
                    Kind.describe(live) + " is owned by a former resource of this name and awaits garbage collection");
        }
        if (live.isMarkedForDeletion()) {
            throw new Waiting("Terminating", Kind.describe(live) + " is being deleted");
        }
    }

    private void recordApply(String cacheKey, long desired, long applied, boolean written) {
        long now = System.nanoTime();
        histories.compute(
                cacheKey,
                (any, before) -> before == null
                        ? new ApplyHistory(desired, applied, written ? 1 : 0, now)
                        : before.next(desired, applied, written, now));
    }

    private <T extends HasMetadata> String describeCause(
            Kind<T> kind, Manifest manifest, ApplyHistory before, List<String> fields, String method) {
        Key key = manifest.key();
        String object = kind.describe(key.namespace(), key.name());
        String field = fields.isEmpty() ? "a field" : fields.getFirst();
        if (before.desiredDigest() != manifest.digest()) {
            return "%s returns a different %s for %s on every call; it must depend only on its parameters"
                    .formatted(method, field, object);
        }
        String other = api.get(kind, key.namespace(), key.name())
                .flatMap(found -> FieldManagers.lastOtherManager(found, metadata.operatorName()))
                .orElse("another client");
        return "%s and %s both set %s of %s; omit the field from %s, or stop the other writer"
                .formatted(metadata.operatorName(), other, field, object, method);
    }

    private static long digestOf(HasMetadata object) {
        return object.getMetadata() instanceof ObservedMeta observed ? observed.appliedDigest() : 0;
    }
}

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
    private static final String NOTHING_EXISTS = "1";

    private static final int MOST_WRITES = 20;

    private final ApiClient api;
    private final OwnershipMetadata metadata;
    private final ManifestWriter manifests;
    private final Ownership ownership;
    private final Map<String, ApplyHistory> settled = new ConcurrentHashMap<>();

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
    public <T extends HasMetadata> Applied<T> apply(
            T desired,
            Key key,
            HasMetadata resource,
            ComponentSettings settings,
            @Nullable List<T> decidedFrom,
            String method,
            InformerCache<T> informerCache) {
        Kind<T> kind = Kind.of(desired);
        T present = informerCache.get(key).orElse(null);
        Manifest manifest = manifests.write(desired, key, resource, settings, present, method);
        String memory = kind.plural() + "/" + key;
        if (present == null) {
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
            remember(memory, manifest.digest(), digestOf(created), true);
            return new Applied<>(created, Applied.Outcome.CREATED, List.of());
        }
        requireUsable(present, resource, settings, informerCache);

        if (isSettled(memory, manifest, present)) {
            return new Applied<>(present, Applied.Outcome.UNCHANGED, List.of());
        }
        ApplyHistory before = settled.get(memory);
        if (before == null && matchesOnTheServer(kind, manifest, present)) {
            remember(memory, manifest.digest(), digestOf(present), false);
            return new Applied<>(present, Applied.Outcome.UNCHANGED, List.of());
        }
        List<String> fields = FieldDiff.between(manifest.tree(), api.tree(present));
        if (before != null && before.isLoop(MOST_WRITES, System.nanoTime())) {
            throw new WriteLoopException(cause(kind, manifest, before, fields, method));
        }
        ObjectNode body =
                decidedFrom == null ? manifest.onlyFor(present) : manifest.onlyIf(decidedVersion(decidedFrom, present));
        T answer;
        try {
            answer = change(kind, body, present, informerCache);
        } catch (KubernetesClientException e) {
            Optional<String> strategy = StrategyChange.neededFor(e, manifest);
            if (strategy.isPresent()) {
                StrategyChange.perform(api, present, strategy.get(), manifest, metadata.operator());
                answer = change(kind, manifest.onlyFor(present), present, informerCache);
            } else if (settings.recreate() && Recreation.isForImmutableField(e)) {
                Manifest replacement = manifests.write(desired, key, resource, settings, null, method);
                T created = recreate(kind, replacement, present, resource, settings, informerCache);
                remember(memory, replacement.digest(), digestOf(created), true);
                return new Applied<>(created, Applied.Outcome.CREATED, fields);
            } else {
                throw e;
            }
        }

        boolean same = answer.getMetadata()
                .getResourceVersion()
                .equals(present.getMetadata().getResourceVersion());
        remember(memory, manifest.digest(), digestOf(answer), !same);
        return new Applied<>(answer, same ? Applied.Outcome.UNCHANGED : Applied.Outcome.CHANGED, fields);
    }

    /** Deletes an object that is no longer desired, unless it has changed since it was read. */
    public void delete(HasMetadata object, InformerCache<?> informerCache) {
        ownership.delete(object, DeletionPropagation.BACKGROUND, informerCache);
        forget(object);
    }

    /** Discards the cached state of a deleted object. */
    public void forget(HasMetadata object) {
        settled.remove(Kind.of(object).plural() + "/" + Key.of(object));
    }

    /**
     * Returns the {@code resourceVersion} on which the desired state is based, so that a newer one is not overwritten.
     */
    private static <T extends HasMetadata> String decidedVersion(List<T> decidedFrom, T present) {
        return decidedFrom.stream()
                .filter(object -> Key.of(object).equals(Key.of(present)))
                .map(object -> object.getMetadata().getResourceVersion())
                .findFirst()
                .orElseThrow(() -> new StaleObjectException(Kind.describe(present)));
    }

    private boolean isSettled(String memory, Manifest manifest, HasMetadata present) {
        long applied = digestOf(present);
        if (applied == manifest.digest()) {
            return true;
        }
        ApplyHistory known = settled.get(memory);
        return known != null && known.desired() == manifest.digest() && known.applied() == applied;
    }

    private <T extends HasMetadata> boolean matchesOnTheServer(Kind<T> kind, Manifest manifest, T present) {
        try {
            T answer = api.apply(kind, manifest.tree(), metadata.operator(), Mode.DRY_RUN);
            return digestOf(answer) == digestOf(present)
                    && answer.getMetadata()
                            .getResourceVersion()
                            .equals(present.getMetadata().getResourceVersion());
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
                    key, () -> api.apply(kind, manifest.onlyIf(NOTHING_EXISTS), metadata.operator(), Mode.WRITE));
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

    private <T extends HasMetadata> T change(Kind<T> kind, ObjectNode body, T present, InformerCache<T> informerCache) {
        try {
            return informerCache.write(Key.of(present), () -> api.apply(kind, body, metadata.operator(), Mode.WRITE));
        } catch (KubernetesClientException e) {
            boolean replaced = Recreation.causes(e).stream()
                    .anyMatch(cause -> cause.getField().equals("metadata.uid"));
            throw e.getCode() == 409 || replaced ? new StaleObjectException(Kind.describe(present)) : e;
        }
    }

    /**
     * Deletes the object and, if possible, creates its replacement immediately, because the next reconciliation could
     * not read values from the old object.
     */
    private <T extends HasMetadata> T recreate(
            Kind<T> kind,
            Manifest replacement,
            T present,
            HasMetadata resource,
            ComponentSettings settings,
            InformerCache<T> informerCache) {
        Recreation.validate(api, kind, replacement);
        ownership.confirm(resource);
        ownership.delete(
                present, Recreation.propagation(settings, replacement.tree(), api.tree(present)), informerCache);
        try {
            return create(kind, replacement, resource, settings, informerCache);
        } catch (Waiting terminating) {
            throw new Waiting(
                    "Recreating", Kind.describe(present) + " is being recreated because an immutable field changed");
        }
    }

    /** Makes the resource wait if the existing object has another owner or is being deleted. */
    private void requireUsable(
            HasMetadata present, HasMetadata resource, ComponentSettings settings, InformerCache<?> informerCache) {
        if (!metadata.mayClaim(present, resource, settings)) {
            String remedy = metadata.resourceOf(present)
                    .map(other -> "it belongs to %s, so choose another name"
                            .formatted(metadata.resource().describe(other.namespace(), other.name())))
                    .orElse("delete it or choose another name");
            throw new Waiting(
                    "Exists",
                    "%s already exists and does not belong to %s %s; %s"
                            .formatted(
                                    Kind.describe(present),
                                    resource.getKind(),
                                    resource.getMetadata().getName(),
                                    remedy));
        }
        if (metadata.isLeftOver(present, resource)) {
            if (OwnershipMetadata.owners(present).size() == 1 && !metadata.isKept(present, settings)) {
                ownership.confirm(resource);
                delete(present, informerCache);
            }
            throw new Waiting(
                    "Terminating",
                    Kind.describe(present)
                            + " is owned by a former resource of this name and awaits garbage collection");
        }
        if (present.isMarkedForDeletion()) {
            throw new Waiting("Terminating", Kind.describe(present) + " is being deleted");
        }
    }

    private void remember(String memory, long desired, long applied, boolean written) {
        long now = System.nanoTime();
        settled.compute(
                memory,
                (any, before) -> before == null
                        ? new ApplyHistory(desired, applied, written ? 1 : 0, now)
                        : before.next(desired, applied, written, now));
    }

    private <T extends HasMetadata> String cause(
            Kind<T> kind, Manifest manifest, ApplyHistory before, List<String> fields, String method) {
        Key key = manifest.key();
        String object = kind.describe(key.namespace(), key.name());
        String field = fields.isEmpty() ? "a field" : fields.getFirst();
        if (before.desired() != manifest.digest()) {
            return "%s returns a different %s for %s on every call; it must depend only on its parameters"
                    .formatted(method, field, object);
        }
        String other = api.get(kind, key.namespace(), key.name())
                .flatMap(found -> FieldManagers.lastExcept(found, metadata.operator()))
                .orElse("another client");
        return "%s and %s both set %s of %s; omit the field from %s, or stop the other writer"
                .formatted(metadata.operator(), other, field, object, method);
    }

    private static long digestOf(HasMetadata object) {
        return object.getMetadata() instanceof ObservedMeta observed ? observed.appliedDigest() : 0;
    }
}

package io.davit.operator.runtime.apply;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.Waiting;
import io.davit.operator.cache.Key;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.ApiClient.Mode;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.api.ObservedMeta;
import io.davit.operator.runtime.apply.ApplyForecast.Effect;
import io.davit.operator.runtime.informer.InformerCache;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Applies the desired objects of one operator with server-side apply.
 *
 * <p>It skips the write if the digest of the desired object matches that of the fields recorded as applied. If they
 * differ when this process first sees an object, the API server may only have normalized a value. It then checks once
 * with a dry run and caches the result.
 */
public final class Applier {

    /** A {@code resourceVersion} that no object has, so an apply with it succeeds only if the object does not exist. */
    private static final String CREATE_ONLY_RESOURCE_VERSION = "1";

    private final ApiClient api;
    private final OwnershipMetadata ownershipMetadata;
    private final ManifestWriter manifestWriter;
    private final Ownership ownership;
    private final DeletionLog deletions;
    private final NameConflicts nameConflicts = new NameConflicts();
    private final Map<String, ApplyHistory> historyByObject = new ConcurrentHashMap<>();

    public Applier(ApiClient api, OwnershipMetadata ownershipMetadata, Ownership ownership, DeletionLog deletions) {
        this.deletions = deletions;
        this.ownership = ownership;
        this.api = api;
        this.ownershipMetadata = ownershipMetadata;
        this.manifestWriter = new ManifestWriter(api, ownershipMetadata);
    }

    public NameConflicts nameConflicts() {
        return nameConflicts;
    }

    /** Compares a desired object with the cached one. */
    public <T extends HasMetadata> ApplyPlan<T> plan(DesiredObject<T> desired) {
        T live = desired.cache().get(desired.key()).orElse(null);
        Manifest manifest = buildManifest(desired, live);
        boolean update = live != null
                && !live.isMarkedForDeletion()
                && ownershipMetadata.canAdopt(live, desired.resource(), desired.settings(), desired.object())
                && !ownershipMetadata.isOwnedByDeletedResource(live, desired.resource());
        boolean upToDate =
                live != null && update && isUpToDate(Kind.of(live).plural() + "/" + desired.key(), manifest, live);
        return new ApplyPlan<>(desired, manifest, live, update, upToDate);
    }

    private Manifest buildManifest(DesiredObject<?> desired, @Nullable HasMetadata live) {
        return manifestWriter.buildManifest(
                desired.object(), desired.key(), desired.resource(), desired.settings(), live, desired.methodName());
    }

    /** Reconciles one object to its desired state. */
    public <T extends HasMetadata> ApplyResult<T> apply(ApplyPlan<T> plan) {
        DesiredObject<T> desired = plan.desired;
        Manifest manifest = plan.manifest;
        T live = plan.live;
        InformerCache<T> informerCache = desired.cache();
        List<? extends HasMetadata> previousResult = desired.previousResult();
        Kind<T> kind = Kind.of(desired.object());
        String cacheKey = kind.plural() + "/" + desired.key();
        if (live == null) {
            T created;
            try {
                created = create(kind, manifest, desired);
            } catch (StaleObjectException e) {
                // The desired state of a workload depends on the live one, so it must be computed again.
                if (e.isCausedByAdoption()
                        && previousResult == null
                        && !Step.isWorkload(kind.type())
                        && informerCache.get(desired.key()).isPresent()) {
                    return apply(plan(desired));
                }
                throw e;
            }
            recordApply(cacheKey, desired, manifest, created, true);
            return new ApplyResult<>(created, ApplyResult.Outcome.CREATED, List.of());
        }
        requireAdoptable(live, desired);

        if (plan.isUpToDate()) {
            return new ApplyResult<>(live, ApplyResult.Outcome.UNCHANGED, List.of());
        }
        ApplyHistory previousHistory = historyByObject.get(cacheKey);
        if (previousHistory == null
                && !ReplicaHandover.mayNeedStart(manifest.tree(), live)
                && dryRunShowsNoChange(kind, manifest, live)) {
            recordApply(cacheKey, desired, manifest, live, false);
            return new ApplyResult<>(live, ApplyResult.Outcome.UNCHANGED, List.of());
        }
        JsonNode liveTree = api.tree(live);
        List<String> fields = FieldDiff.findChangedPaths(manifest.tree(), liveTree);
        if (previousHistory != null) {
            Duration delay = previousHistory.rate().delay(api.platform().nanoTime());
            if (delay.isPositive()
                    && !previousHistory.explains(
                            manifest.digest(), desired.inputs().getAsLong())) {
                throw new WriteLoopException(
                        describeWriteLoop(kind, manifest, previousHistory, fields, desired.methodName()), delay);
            }
        }
        ObjectNode body = ReplicaHandover.keepReplicas(
                api,
                ownershipMetadata.operatorName(),
                previousResult == null
                        ? manifest.withUidPrecondition(live)
                        : manifest.withResourceVersionPrecondition(baseResourceVersion(previousResult, live)),
                live);
        T response;
        try {
            response = update(kind, body, live, informerCache);
        } catch (KubernetesClientException e) {
            if (callsForRecreation(e, manifest, live, desired.settings())) {
                Manifest replacement = buildManifest(desired, null);
                T created = recreate(kind, replacement, live, desired);
                recordApply(cacheKey, desired, replacement, created, true);
                return new ApplyResult<>(created, ApplyResult.Outcome.CREATED, fields);
            }
            ConflictingFields.Takeover takeover = new ConflictingFields(api, ownershipMetadata.operatorName())
                    .takeOver(e, body, live)
                    .orElseThrow(() -> e);
            response = update(kind, takeover.body(), live, informerCache);
            deletions.removedFields(desired.resource(), live, takeover.fields());
        }

        if (live instanceof Deployment
                && ownership.adoptionRecord().templateAnnotationsOf(live).isPresent()) {
            ownership.adoptedDeployments().record(live, response);
        }
        boolean same = response.getMetadata()
                .getResourceVersion()
                .equals(live.getMetadata().getResourceVersion());
        recordApply(cacheKey, desired, manifest, response, !same);
        return new ApplyResult<>(
                response,
                same ? ApplyResult.Outcome.UNCHANGED : ApplyResult.Outcome.CHANGED,
                fields.size() > 1 ? FieldDiff.findChangedPaths(manifest.tree(), liveTree, api.tree(response)) : fields);
    }

    /** Returns whether applying the plan would leave the live object as it is. This may send a dry run. */
    public <T extends HasMetadata> boolean changesNothing(ApplyPlan<T> plan) {
        return plan.isUpToDate()
                || (plan.live != null && dryRunShowsNoChange(Kind.of(plan.live), plan.manifest, plan.live));
    }

    /** Returns what applying an object would do. This sends a dry run, unless the object is missing or up to date. */
    public ApplyForecast forecast(DesiredObject<?> desired) {
        ApplyPlan<?> plan = plan(desired);
        HasMetadata live = plan.live;
        if (live == null) {
            return new ApplyForecast(
                    Effect.CHANGES,
                    api.value(plan.manifest.tree(), desired.object().getClass()));
        }
        if (desired.isPreviousResult() || plan.isUpToDate() || !plan.isUpdate()) {
            return new ApplyForecast(Effect.NONE, live);
        }
        try {
            HasMetadata response =
                    api.apply(Kind.of(live), plan.manifest.tree(), ownershipMetadata.operatorName(), Mode.DRY_RUN);
            String podSpec = live instanceof Pod ? "/spec" : "/spec/template";
            if (Step.isWorkload(live.getClass())
                    && !api.tree(response).at(podSpec).equals(api.tree(live).at(podSpec))) {
                return new ApplyForecast(Effect.DISRUPTS, response);
            }
            return new ApplyForecast(
                    appliedDigestOf(response) == appliedDigestOf(live) ? Effect.NONE : Effect.CHANGES, response);
        } catch (KubernetesClientException e) {
            boolean recreated = callsForRecreation(e, plan.manifest, live, desired.settings());
            return new ApplyForecast(
                    recreated ? Effect.DISRUPTS : Effect.REJECTED, api.value(plan.manifest.tree(), live.getClass()));
        }
    }

    /** @throws KubernetesClientException if the API server would reject the object once the live one is gone */
    public void validateReplacement(DesiredObject<?> desired) {
        Recreation.dryRunCreate(api, Kind.of(desired.object()), buildManifest(desired, null));
    }

    /** Deletes an object that is no longer desired, unless it has changed since it was read. */
    public void delete(HasMetadata object, InformerCache<?> informerCache) {
        ownership.delete(object, DeletionPropagation.BACKGROUND, informerCache);
        forget(object);
    }

    /** Deletes an object that is still desired, so that it can be created again. */
    public void deleteForReplacement(DesiredObject<?> desired, HasMetadata live, String cause) {
        delete(live, desired.cache());
        deletions.deleted(desired.resource(), live, cause);
    }

    /** Discards the cached state of a deleted object. */
    public void forget(HasMetadata object) {
        historyByObject.remove(Kind.of(object).plural() + "/" + Key.of(object));
    }

    /**
     * Returns the {@code resourceVersion} on which the desired state is based, so that a newer one is not overwritten.
     */
    private static String baseResourceVersion(List<? extends HasMetadata> previousResult, HasMetadata live) {
        return previousResult.stream()
                .filter(object ->
                        live.getClass().isInstance(object) && Key.of(object).equals(Key.of(live)))
                .map(object -> object.getMetadata().getResourceVersion())
                .findFirst()
                .orElseThrow(() -> new StaleObjectException(Kind.describe(live)));
    }

    private boolean isUpToDate(String cacheKey, Manifest manifest, HasMetadata live) {
        long applied = stateOf(live, manifest);
        if (applied == manifest.digest()) {
            // The API server stores this object as it is sent, so a later difference is a change and needs no dry run.
            historyByObject.computeIfAbsent(cacheKey, any -> new ApplyHistory(applied, applied, WriteRate.NONE));
            return true;
        }
        ApplyHistory history = historyByObject.get(cacheKey);
        return history != null && history.desiredDigest() == manifest.digest() && history.appliedDigest() == applied;
    }

    private <T extends HasMetadata> boolean dryRunShowsNoChange(Kind<T> kind, Manifest manifest, T live) {
        try {
            T response = api.apply(kind, manifest.tree(), ownershipMetadata.operatorName(), Mode.DRY_RUN);
            return appliedDigestOf(response) == appliedDigestOf(live)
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

    private <T extends HasMetadata> T create(Kind<T> kind, Manifest manifest, DesiredObject<T> desired) {
        InformerCache<T> informerCache = desired.cache();
        Key key = manifest.key();
        try {
            return informerCache.write(
                    key,
                    () -> api.apply(
                            kind,
                            manifest.withResourceVersionPrecondition(CREATE_ONLY_RESOURCE_VERSION),
                            ownershipMetadata.operatorName(),
                            Mode.WRITE));
        } catch (KubernetesClientException e) {
            if (e.getCode() != 409) {
                throw e;
            }
            api.find(kind, key.namespace(), key.name()).ifPresent(found -> {
                requireAdoptable(found, desired);
                // The informer sees only labeled objects, so a missing label must be added.
                if (ownership.adopt(found, desired.resource(), desired.settings(), informerCache)) {
                    throw StaleObjectException.forAdoption(Kind.describe(found));
                }
            });
            throw new StaleObjectException(kind.describe(key.namespace(), key.name()));
        }
    }

    private <T extends HasMetadata> T update(Kind<T> kind, ObjectNode body, T live, InformerCache<T> informerCache) {
        try {
            return informerCache.write(
                    Key.of(live), () -> api.apply(kind, body, ownershipMetadata.operatorName(), Mode.WRITE));
        } catch (KubernetesClientException e) {
            boolean replaced = Recreation.invalidFieldCauses(e).stream()
                    .anyMatch(cause -> cause.getField().equals("metadata.uid"));
            throw e.getCode() == 409 || replaced ? new StaleObjectException(Kind.describe(live)) : e;
        }
    }

    private boolean callsForRecreation(
            KubernetesClientException rejection, Manifest manifest, HasMetadata live, ComponentSettings settings) {
        return Recreation.isCalledFor(
                rejection, settings, live, Recreation.deletionPropagation(settings, manifest.tree(), api.tree(live)));
    }

    /**
     * Deletes the object and, if possible, creates its replacement immediately, because the next reconciliation could
     * not read values from the old object.
     */
    private <T extends HasMetadata> T recreate(Kind<T> kind, Manifest replacement, T live, DesiredObject<T> desired) {
        HasMetadata resource = desired.resource();
        Recreation.dryRunCreate(api, kind, replacement);
        if (desired.settings().once()) {
            new RunningJobs(api, ownershipMetadata.location()).requireDeletable(live);
        }
        ownership.requireOwnerUnchanged(resource);
        ownership.delete(
                live,
                Recreation.deletionPropagation(desired.settings(), replacement.tree(), api.tree(live)),
                desired.cache());
        deletions.deleted(resource, live, "an immutable field has changed");
        try {
            return create(kind, replacement, desired);
        } catch (Waiting terminating) {
            throw new Waiting(
                    "Recreating", Kind.describe(live) + " is being recreated because an immutable field changed");
        }
    }

    /** Makes the resource wait if the existing object has another owner or is being deleted. */
    private void requireAdoptable(HasMetadata live, DesiredObject<?> desired) {
        HasMetadata resource = desired.resource();
        ComponentSettings settings = desired.settings();
        if (!ownershipMetadata.canAdopt(live, resource, settings, desired.object())) {
            throw nameConflicts.await(
                    live,
                    desired,
                    "%s already exists and does not belong to %s %s; %s"
                            .formatted(
                                    Kind.describe(live),
                                    resource.getKind(),
                                    resource.getMetadata().getName(),
                                    ownershipMetadata.describeRemedy(live, settings)));
        }
        if (ownershipMetadata.isOwnedByDeletedResource(live, resource)) {
            if (OwnershipMetadata.ownerReferences(live).size() == 1 && !ownershipMetadata.isRetained(live, settings)) {
                ownership.requireOwnerUnchanged(resource);
                delete(live, desired.cache());
            }
            throw new Waiting(
                    "Terminating",
                    Kind.describe(live) + " is owned by a former resource of this name and awaits garbage collection");
        }
        if (live.isMarkedForDeletion()) {
            throw new Waiting("Terminating", Kind.describe(live) + " is being deleted");
        }
    }

    private void recordApply(
            String cacheKey, DesiredObject<?> object, Manifest manifest, HasMetadata result, boolean written) {
        ApplyHistory before = historyByObject.get(cacheKey);
        WriteRate rate = before == null
                ? WriteRate.NONE
                : written
                        ? before.rateAfterWrite(
                                manifest.digest(),
                                object.inputs().getAsLong(),
                                api.platform().nanoTime())
                        : before.rate();
        historyByObject.put(cacheKey, new ApplyHistory(manifest.digest(), stateOf(result, manifest), rate));
    }

    private <T extends HasMetadata> String describeWriteLoop(
            Kind<T> kind, Manifest manifest, ApplyHistory previousHistory, List<String> fields, String methodName) {
        Key key = manifest.key();
        String object = kind.describe(key.namespace(), key.name());
        String field = fields.isEmpty() ? "a field" : fields.getFirst();
        if (previousHistory.desiredDigest() != manifest.digest()) {
            return "%s returns a different %s for %s on every call; it must depend only on its parameters"
                    .formatted(methodName, field, object);
        }
        String other = api.get(kind, key.namespace(), key.name())
                .flatMap(found -> FieldManagers.findLatestOtherManager(found, ownershipMetadata.operatorName()))
                .orElse("another client");
        return "%s and %s both set %s of %s; omit the field from %s, or stop the other writer"
                .formatted(ownershipMetadata.operatorName(), other, field, object, methodName);
    }

    /** The applied fields do not show who has stopped a workload, so each generation at zero is applied once. */
    private static long stateOf(HasMetadata live, Manifest manifest) {
        return appliedDigestOf(live)
                + (ReplicaHandover.mayNeedStart(manifest.tree(), live)
                        ? live.getMetadata().getGeneration()
                        : 0);
    }

    private static long appliedDigestOf(HasMetadata object) {
        return object.getMetadata() instanceof ObservedMeta observed ? observed.appliedDigest() : 0;
    }
}

package io.davit.registry.crd;

import io.davit.kinds.ResourceDefinition;
import io.davit.model.GroupResource;
import io.davit.registry.resource.Catalog;
import io.davit.registry.resource.ServedVersion;
import io.davit.registry.resource.StoredResource;
import io.davit.registry.watchcache.CachedObject;
import io.davit.registry.watchcache.RenderCache;
import io.davit.registry.watchcache.WatchCache;
import io.davit.registry.webhook.WebhookClient;
import io.davit.storage.Store;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Serves custom resources: keeps the catalog in step with the stored CustomResourceDefinitions. */
final class ServedCrds {

    private final Store store;
    private final Catalog catalog;
    private final StoredResource crdStorage;
    private final WebhookClient webhookClient;
    private final RenderCache renderCache = RenderCache.create();
    private volatile Map<String, ServedCrd> crdsByName = Map.of();

    /** The cache's change count at the last refresh. */
    private volatile long lastChangeCount = -1;

    ServedCrds(Store store, Catalog catalog, StoredResource crdStorage, WebhookClient webhookClient) {
        this.store = store;
        this.catalog = catalog;
        this.crdStorage = crdStorage;
        this.webhookClient = webhookClient;
    }

    /** Returns the CRDs by name, as of the last {@link #refresh}. */
    Map<String, ServedCrd> all() {
        return crdsByName;
    }

    /** Updates the catalog if a CRD has changed since the last refresh. */
    void refreshIfChanged() {
        if (crdStorage.cache().changeCount() != lastChangeCount) {
            refresh();
        }
    }

    /** Updates the catalog from the stored CRDs. */
    synchronized void refresh() {
        long changes = crdStorage.cache().changeCount();
        Map<String, ServedCrd> updated = new HashMap<>();
        WatchCache.Snapshot stored = crdStorage.cache().list(crdStorage.prefix());
        for (CachedObject state : stored.objects()) {
            ServedCrd before = crdsByName.get(state.name());
            boolean changed = before == null || before.summary.cachedObject().revision() != state.revision();
            updated.put(state.name(), changed ? parseCrd(state, before) : before);
        }
        Set<ServedVersion> removed = servedVersions(crdsByName);
        Set<ServedVersion> added = servedVersions(updated);
        Set<StoredResource> obsolete = storedResources(crdsByName);
        removed.removeAll(servedVersions(updated));
        added.removeAll(servedVersions(crdsByName));
        obsolete.removeAll(storedResources(updated));
        crdsByName = Map.copyOf(updated);
        added.forEach(each -> each.storage().registerVersion(each));
        if (!removed.isEmpty() || !added.isEmpty()) {
            catalog.update(all -> {
                all.values().removeIf(removed::contains);
                added.forEach(each -> all.put(each.definition().resource(), each));
                return all;
            });
        }
        lastChangeCount = changes;
        obsolete.forEach(storedResource -> storedResource.closeAfterRevision(stored.revision()));
        // watches of a terminating CRD stay open to see its objects being deleted
        crdsByName.values().stream()
                .filter(each -> !each.summary.isTerminating())
                .filter(each -> each.versions.stream().anyMatch(added::contains)
                        || each.storedResource != null
                                && removed.stream().anyMatch(old -> old.storage() == each.storedResource))
                .forEach(ServedCrd::restartWatches);
    }

    /** Parses a new or changed CRD. The served versions are reused if the change does not affect them. */
    private ServedCrd parseCrd(CachedObject state, @Nullable ServedCrd before) {
        CrdSummary crdSummary = CrdSummary.of(state, state.tree());
        if (before == null || !before.summary.uid().equals(crdSummary.uid())) {
            return toServedCrd(crdSummary, new Crd(state), null);
        }
        return before.summary.hasSameServingState(crdSummary)
                ? new ServedCrd(crdSummary, before.storedResource, before.versions)
                : toServedCrd(crdSummary, new Crd(state), before.storedResource);
    }

    private ServedCrd toServedCrd(CrdSummary crdSummary, Crd crd, @Nullable StoredResource existing) {
        boolean broken = crd.hasInvalidCaBundle();
        if (!crd.isServed() && !broken) {
            return new ServedCrd(crdSummary, existing, List.of());
        }
        StoredResource storedResource = existing == null ? createStoredResource(crd) : existing;
        return new ServedCrd(crdSummary, storedResource, createServedVersions(crd, storedResource, broken));
    }

    /** A broken CRD has routes, but they allow no verbs. */
    private List<ServedVersion> createServedVersions(Crd crd, StoredResource storedResource, boolean broken) {
        VersionConverter converter = crd.createVersionConverter(webhookClient);
        List<ServedVersion> all = new ArrayList<>();
        for (Crd.Version version : crd.versions()) {
            if (version.isServed()) {
                ResourceDefinition resource = crd.toResourceDefinition(version, broken);
                CustomVersionCodec codec =
                        new CustomVersionCodec(resource, converter, Crd.scalePaths(version), renderCache);
                all.add(new ServedVersion(storedResource, resource, codec));
            }
        }
        return all;
    }

    private static Set<ServedVersion> servedVersions(Map<String, ServedCrd> entries) {
        Set<ServedVersion> all = Collections.newSetFromMap(new IdentityHashMap<>());
        entries.values().forEach(each -> all.addAll(each.versions));
        return all;
    }

    private static Set<StoredResource> storedResources(Map<String, ServedCrd> entries) {
        Set<StoredResource> all = Collections.newSetFromMap(new IdentityHashMap<>());
        entries.values().stream()
                .map(ServedCrd::storedResource)
                .filter(Objects::nonNull)
                .forEach(all::add);
        return all;
    }

    private StoredResource createStoredResource(Crd crd) {
        String prefix = "/registry/" + crd.group() + "/" + crd.plural() + "/";
        return new StoredResource(
                store, catalog.memory(), new GroupResource(crd.group(), crd.plural()), prefix, crd.namespaced());
    }

    /** Returns the storage version of a CRD's current revision. */
    ServedVersion rawStorageVersion(ServedCrd servedCrd, StoredResource storedResource) {
        return new Crd(servedCrd.summary.cachedObject()).rawStorageVersion(storedResource, renderCache);
    }

    void close() {
        storedResources(crdsByName).forEach(StoredResource::close);
    }

    /**
     * A CRD as of the last refresh.
     *
     * @param storedResource the storage of its objects; null if it was never served
     * @param versions the versions that are served
     */
    record ServedCrd(CrdSummary summary, @Nullable StoredResource storedResource, List<ServedVersion> versions) {

        /** Forces watchers to relist, because their objects lack the new schema's defaults. */
        void restartWatches() {
            if (storedResource != null) {
                storedResource.restartWatches(summary.cachedObject().revision());
            }
        }
    }
}

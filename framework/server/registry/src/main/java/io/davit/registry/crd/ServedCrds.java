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
    private final StoredResource crds;
    private final WebhookClient webhooks;
    private final RenderCache renderCache = RenderCache.create();
    private volatile Map<String, ServedCrd> entries = Map.of();

    /** The cache's change count at the last refresh. */
    private volatile long changesSeen = -1;

    ServedCrds(Store store, Catalog catalog, StoredResource crds, WebhookClient webhooks) {
        this.store = store;
        this.catalog = catalog;
        this.crds = crds;
        this.webhooks = webhooks;
    }

    /** Returns the CRDs by name, as of the last {@link #refresh}. */
    Map<String, ServedCrd> all() {
        return entries;
    }

    /** Updates the catalog if a CRD has changed since the last refresh. */
    void refreshIfChanged() {
        if (crds.cache().changeCount() != changesSeen) {
            refresh();
        }
    }

    /** Updates the catalog from the stored CRDs. */
    synchronized void refresh() {
        long changes = crds.cache().changeCount();
        Map<String, ServedCrd> now = new HashMap<>();
        WatchCache.Snapshot stored = crds.cache().list(crds.prefix());
        for (CachedObject state : stored.objects()) {
            ServedCrd before = entries.get(state.name());
            boolean unread = before == null || before.summary.cachedObject().revision() != state.revision();
            now.put(state.name(), unread ? read(state, before) : before);
        }
        Set<ServedVersion> removed = servedVersions(entries);
        Set<ServedVersion> added = servedVersions(now);
        Set<StoredResource> left = storedResources(entries);
        removed.removeAll(servedVersions(now));
        added.removeAll(servedVersions(entries));
        left.removeAll(storedResources(now));
        entries = Map.copyOf(now);
        added.forEach(each -> each.stored().registerVersion(each));
        if (!removed.isEmpty() || !added.isEmpty()) {
            catalog.change(all -> {
                all.values().removeIf(removed::contains);
                added.forEach(each -> all.put(each.definition().resource(), each));
                return all;
            });
        }
        changesSeen = changes;
        left.forEach(storedResource -> storedResource.closeAfter(stored.revision()));
        // watches of a terminating CRD stay open to see its objects being deleted
        entries.values().stream()
                .filter(each -> !each.summary.isTerminating())
                .filter(each -> each.versions.stream().anyMatch(added::contains)
                        || each.storedResource != null
                                && removed.stream().anyMatch(old -> old.stored() == each.storedResource))
                .forEach(ServedCrd::restartWatches);
    }

    /** Parses a new or changed CRD. The served versions are reused if the change does not affect them. */
    private ServedCrd read(CachedObject state, @Nullable ServedCrd before) {
        CrdSummary crdSummary = CrdSummary.of(state, state.tree());
        if (before == null || !before.summary.uid().equals(crdSummary.uid())) {
            return toServedCrd(crdSummary, new Crd(state), null);
        }
        return before.summary.hasSameServingState(crdSummary)
                ? new ServedCrd(crdSummary, before.storedResource, before.versions)
                : toServedCrd(crdSummary, new Crd(state), before.storedResource);
    }

    private ServedCrd toServedCrd(CrdSummary crdSummary, Crd crd, @Nullable StoredResource existing) {
        boolean broken = crd.isBroken();
        if (!crd.isServed() && !broken) {
            return new ServedCrd(crdSummary, existing, List.of());
        }
        StoredResource storedResource = existing == null ? storedResource(crd) : existing;
        return new ServedCrd(crdSummary, storedResource, servedVersions(crd, storedResource, broken));
    }

    /** A broken CRD has routes, but they allow no verbs. */
    private List<ServedVersion> servedVersions(Crd crd, StoredResource storedResource, boolean broken) {
        VersionConverter converter = crd.versionConverter(webhooks);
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

    private StoredResource storedResource(Crd crd) {
        String prefix = "/registry/" + crd.group() + "/" + crd.plural() + "/";
        return new StoredResource(store, new GroupResource(crd.group(), crd.plural()), prefix, crd.namespaced());
    }

    /** Returns the storage version of a CRD's current revision. */
    ServedVersion unconvertedVersion(ServedCrd servedCrd, StoredResource storedResource) {
        return new Crd(servedCrd.summary.cachedObject()).unconvertedVersion(storedResource, renderCache);
    }

    void close() {
        storedResources(entries).forEach(StoredResource::close);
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

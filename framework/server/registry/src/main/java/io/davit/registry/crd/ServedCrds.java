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
    private final StoredResource definitions;
    private final WebhookClient webhooks;
    private final RenderCache renderCache = RenderCache.create();
    private volatile Map<String, Known> known = Map.of();

    /** The cache's change count at the last refresh. */
    private volatile long changesSeen = -1;

    ServedCrds(Store store, Catalog catalog, StoredResource definitions, WebhookClient webhooks) {
        this.store = store;
        this.catalog = catalog;
        this.definitions = definitions;
        this.webhooks = webhooks;
    }

    /** Returns the CRDs by name, as of the last {@link #refresh}. */
    Map<String, Known> all() {
        return known;
    }

    /** Updates the catalog if a CRD has changed since the last refresh. */
    void refreshIfChanged() {
        if (definitions.cache().changes() != changesSeen) {
            refresh();
        }
    }

    /** Updates the catalog from the stored CRDs. */
    synchronized void refresh() {
        long changes = definitions.cache().changes();
        Map<String, Known> now = new HashMap<>();
        WatchCache.Snapshot stored = definitions.cache().list(definitions.prefix());
        for (CachedObject state : stored.objects()) {
            Known before = known.get(state.name());
            boolean unread = before == null || before.outline.state().revision() != state.revision();
            now.put(state.name(), unread ? read(state, before) : before);
        }
        Set<ServedVersion> gone = served(known);
        Set<ServedVersion> come = served(now);
        Set<StoredResource> left = storedResources(known);
        gone.removeAll(served(now));
        come.removeAll(served(known));
        left.removeAll(storedResources(now));
        known = Map.copyOf(now);
        come.forEach(each -> each.stored().serve(each));
        if (!gone.isEmpty() || !come.isEmpty()) {
            catalog.change(all -> {
                all.values().removeIf(gone::contains);
                come.forEach(each -> all.put(each.definition().resource(), each));
                return all;
            });
        }
        changesSeen = changes;
        left.forEach(storedResource -> storedResource.closeAfter(stored.revision()));
        // watches of a terminating CRD stay open to see its objects being deleted
        known.values().stream()
                .filter(each -> !each.outline.isTerminating())
                .filter(each -> each.served.stream().anyMatch(come::contains)
                        || each.storedResource != null
                                && gone.stream().anyMatch(old -> old.stored() == each.storedResource))
                .forEach(Known::restart);
    }

    /** Parses a new or changed CRD. The served versions are reused if the change does not affect them. */
    private Known read(CachedObject state, @Nullable Known before) {
        CrdSummary crdSummary = CrdSummary.of(state, state.tree());
        if (before == null || !before.outline.uid().equals(crdSummary.uid())) {
            return serve(crdSummary, new Crd(state), null);
        }
        return before.outline.servesAs(crdSummary)
                ? new Known(crdSummary, before.storedResource, before.served)
                : serve(crdSummary, new Crd(state), before.storedResource);
    }

    private Known serve(CrdSummary crdSummary, Crd crd, @Nullable StoredResource present) {
        boolean broken = crd.isBroken();
        if (!crd.isServed() && !broken) {
            return new Known(crdSummary, present, List.of());
        }
        StoredResource storedResource = present == null ? storedResource(crd) : present;
        return new Known(crdSummary, storedResource, served(crd, storedResource, broken));
    }

    /** A broken CRD has routes, but they allow no verbs. */
    private List<ServedVersion> served(Crd crd, StoredResource storedResource, boolean broken) {
        VersionConverter converter = crd.conversions(webhooks);
        List<ServedVersion> all = new ArrayList<>();
        for (Crd.Version version : crd.versions()) {
            if (version.served()) {
                ResourceDefinition resource = crd.resource(version, broken);
                CustomVersionCodec codec = new CustomVersionCodec(resource, converter, Crd.scale(version), renderCache);
                all.add(new ServedVersion(storedResource, resource, codec));
            }
        }
        return all;
    }

    private static Set<ServedVersion> served(Map<String, Known> known) {
        Set<ServedVersion> all = Collections.newSetFromMap(new IdentityHashMap<>());
        known.values().forEach(each -> all.addAll(each.served));
        return all;
    }

    private static Set<StoredResource> storedResources(Map<String, Known> known) {
        Set<StoredResource> all = Collections.newSetFromMap(new IdentityHashMap<>());
        known.values().stream()
                .map(Known::storedResource)
                .filter(Objects::nonNull)
                .forEach(all::add);
        return all;
    }

    private StoredResource storedResource(Crd crd) {
        String prefix = "/registry/" + crd.group() + "/" + crd.plural() + "/";
        return new StoredResource(store, new GroupResource(crd.group(), crd.plural()), prefix, crd.namespaced());
    }

    /** Returns the storage version of a CRD's current revision. */
    ServedVersion asStored(Known one, StoredResource storedResource) {
        return new Crd(one.outline.state()).asStored(storedResource, renderCache);
    }

    void close() {
        storedResources(known).forEach(StoredResource::close);
    }

    /**
     * A CRD as of the last refresh.
     *
     * @param storedResource the storage of its objects; null if it was never served
     * @param served the versions that are served
     */
    record Known(CrdSummary outline, @Nullable StoredResource storedResource, List<ServedVersion> served) {

        /** Forces watchers to relist, because their objects lack the new schema's defaults. */
        void restart() {
            if (storedResource != null) {
                storedResource.restart(outline.state().revision());
            }
        }
    }
}

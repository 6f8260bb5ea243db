package io.davit.registry.webhook.admission;

import io.davit.model.GroupResource;
import io.davit.model.GroupVersionResource;
import io.davit.registry.resource.Catalog;
import io.davit.registry.resource.ServedVersion;
import io.davit.registry.watchcache.CachedObject;
import io.davit.registry.watchcache.WatchCache;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Caches the webhooks of all configurations of one kind, sorted by configuration name. Reloads them when a
 * configuration changes.
 */
final class WebhookConfigurationCache {

    private static final String API_GROUP = "admissionregistration.k8s.io";

    /** Resources that are exempt from webhooks, so that administrators cannot lock themselves out. */
    private static final Set<String> EXEMPT_RESOURCES = Set.of(
            "mutatingadmissionpolicies",
            "mutatingadmissionpolicybindings",
            "mutatingwebhookconfigurations",
            "validatingadmissionpolicies",
            "validatingadmissionpolicybindings",
            "validatingwebhookconfigurations");

    private final WatchCache cache;
    private final String prefix;
    private volatile CacheSnapshot snapshot = new CacheSnapshot(-1, List.of());

    private record CacheSnapshot(long changeCount, List<AdmissionWebhook> webhooks) {}

    WebhookConfigurationCache(Catalog catalog, String resource) {
        ServedVersion servedVersion = catalog.require(new GroupVersionResource(API_GROUP, "v1", resource));
        this.cache = servedVersion.storage().cache();
        this.prefix = servedVersion.storage().prefix();
    }

    static boolean isExempt(GroupResource resource) {
        return resource.group().equals(API_GROUP) && EXEMPT_RESOURCES.contains(resource.resource());
    }

    List<AdmissionWebhook> webhooks() {
        CacheSnapshot cached = snapshot;
        return cached.changeCount() == cache.changeCount() ? cached.webhooks() : reload();
    }

    private synchronized List<AdmissionWebhook> reload() {
        // read the counter first, so that a concurrent change invalidates the snapshot
        long changes = cache.changeCount();
        if (snapshot.changeCount() != changes) {
            List<AdmissionWebhook> webhooks = new ArrayList<>();
            for (CachedObject configuration : cache.list(prefix).objects()) {
                configuration
                        .tree()
                        .path("webhooks")
                        .forEach(webhook -> webhooks.add(AdmissionWebhook.of(configuration.name(), webhook)));
            }
            snapshot = new CacheSnapshot(changes, List.copyOf(webhooks));
        }
        return snapshot.webhooks();
    }
}

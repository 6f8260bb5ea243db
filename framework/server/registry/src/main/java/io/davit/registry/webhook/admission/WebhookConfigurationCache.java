package io.davit.registry.webhook.admission;

import io.davit.model.GroupResource;
import io.davit.model.GroupVersionResource;
import io.davit.model.json.Json;
import io.davit.registry.resource.Catalog;
import io.davit.registry.resource.ServedVersion;
import io.davit.registry.watchcache.CachedObject;
import io.davit.registry.watchcache.WatchCache;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;

/**
 * Caches the webhooks of all configurations of one kind, sorted by configuration name. Reloads them when a
 * configuration changes. The static webhooks come last.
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
    private final Supplier<JsonNode> staticWebhooks;
    private volatile CacheSnapshot snapshot = new CacheSnapshot(-1, Json.array(), List.of());

    private record CacheSnapshot(long changeCount, JsonNode staticWebhooks, List<AdmissionWebhook> webhooks) {

        boolean isOf(long changes, JsonNode current) {
            return changeCount == changes && staticWebhooks.equals(current);
        }
    }

    WebhookConfigurationCache(Catalog catalog, String resource, Supplier<JsonNode> staticWebhooks) {
        this.staticWebhooks = staticWebhooks;
        ServedVersion servedVersion = catalog.require(new GroupVersionResource(API_GROUP, "v1", resource));
        this.cache = servedVersion.storage().cache();
        this.prefix = servedVersion.storage().prefix();
    }

    static boolean isExempt(GroupResource resource) {
        return resource.group().equals(API_GROUP) && EXEMPT_RESOURCES.contains(resource.resource());
    }

    List<AdmissionWebhook> webhooks() {
        CacheSnapshot cached = snapshot;
        JsonNode current = staticWebhooks.get();
        return cached.isOf(cache.changeCount(), current) ? cached.webhooks() : reload(current);
    }

    private synchronized List<AdmissionWebhook> reload(JsonNode current) {
        // read the counter first, so that a concurrent change invalidates the snapshot
        long changes = cache.changeCount();
        if (!snapshot.isOf(changes, current)) {
            List<AdmissionWebhook> webhooks = new ArrayList<>();
            for (CachedObject configuration : cache.list(prefix).objects()) {
                configuration
                        .tree()
                        .path("webhooks")
                        .forEach(webhook -> webhooks.add(AdmissionWebhook.of(configuration.name(), webhook)));
            }
            current.forEach(webhook -> webhooks.add(AdmissionWebhook.of("static", webhook)));
            snapshot = new CacheSnapshot(changes, current, List.copyOf(webhooks));
        }
        return snapshot.webhooks();
    }
}

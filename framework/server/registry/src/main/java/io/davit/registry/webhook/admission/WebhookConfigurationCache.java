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

    private static final String GROUP = "admissionregistration.k8s.io";

    /** Resources that are exempt from webhooks, so that administrators cannot lock themselves out. */
    private static final Set<String> EXEMPT = Set.of(
            "mutatingadmissionpolicies",
            "mutatingadmissionpolicybindings",
            "mutatingwebhookconfigurations",
            "validatingadmissionpolicies",
            "validatingadmissionpolicybindings",
            "validatingwebhookconfigurations");

    private final WatchCache cache;
    private final String prefix;
    private volatile Image image = new Image(-1, List.of());

    private record Image(long changes, List<AdmissionWebhook> webhooks) {}

    WebhookConfigurationCache(Catalog catalog, String resource) {
        ServedVersion served = catalog.require(new GroupVersionResource(GROUP, "v1", resource));
        this.cache = served.stored().cache();
        this.prefix = served.stored().prefix();
    }

    static boolean isExempt(GroupResource resource) {
        return resource.group().equals(GROUP) && EXEMPT.contains(resource.resource());
    }

    List<AdmissionWebhook> webhooks() {
        Image known = image;
        return known.changes() == cache.changes() ? known.webhooks() : read();
    }

    private synchronized List<AdmissionWebhook> read() {
        // read the counter first, so that a concurrent change invalidates the snapshot
        long changes = cache.changes();
        if (image.changes() != changes) {
            List<AdmissionWebhook> webhooks = new ArrayList<>();
            for (CachedObject configuration : cache.list(prefix).objects()) {
                configuration
                        .tree()
                        .path("webhooks")
                        .forEach(webhook -> webhooks.add(AdmissionWebhook.of(configuration.name(), webhook)));
            }
            image = new Image(changes, List.copyOf(webhooks));
        }
        return image.webhooks();
    }
}

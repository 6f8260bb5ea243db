package io.davit.apiserver.aggregation;

import io.davit.apiserver.webhook.ServiceResolver;
import io.davit.model.GroupVersionResource;
import io.davit.model.json.Json;
import io.davit.registry.resource.Catalog;
import io.davit.registry.watchcache.CachedObject;
import io.davit.registry.webhook.WebhookEndpoint;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The {@code Available} condition of an APIService, with kube-apiserver's reasons and messages. */
record Availability(boolean available, String reason, String message) {

    static final Availability PASSED = new Availability(true, "Passed", "all checks passed");

    private static final GroupVersionResource SERVICES_RESOURCE = new GroupVersionResource("", "v1", "services");

    static Availability failedDiscoveryCheck(String url, String problem) {
        return unavailable("FailedDiscoveryCheck", "failing or missing response from " + url + ": " + problem);
    }

    /** Checks the Service without calling it. Returns null if there is no problem. */
    static @Nullable Availability checkService(Catalog catalog, WebhookEndpoint.Service serviceRef) {
        String name = "service/" + serviceRef.name() + " in " + Json.quote(serviceRef.namespace());
        CachedObject service = catalog.get(SERVICES_RESOURCE, serviceRef.namespace(), serviceRef.name());
        if (service == null) {
            return unavailable("ServiceNotFound", name + " is not present");
        }
        JsonNode spec = service.tree().path("spec");
        if (!spec.path("type").asString("").equals("ClusterIP")) {
            return null;
        }
        JsonNode port = spec.path("ports").values().stream()
                .filter(each -> each.path("port").asInt(0) == serviceRef.port())
                .findFirst()
                .orElse(null);
        if (port == null) {
            return unavailable("ServicePortError", name + " is not listening on port " + serviceRef.port());
        }
        List<ObjectNode> slices =
                ServiceResolver.listEndpointSlices(catalog, serviceRef.namespace(), serviceRef.name());
        if (slices.isEmpty()) {
            return unavailable("EndpointsNotFound", "cannot find endpointslices for " + name);
        }
        String portName = port.path("name").asString("");
        return slices.stream().anyMatch(slice -> hasReadyAddress(slice, portName))
                ? null
                : unavailable(
                        "MissingEndpoints",
                        "endpointslices for " + name + " have no addresses with port name " + Json.quote(portName));
    }

    private static Availability unavailable(String reason, String message) {
        return new Availability(false, reason, message);
    }

    private static boolean hasReadyAddress(JsonNode slice, String portName) {
        return slice.path("ports").values().stream()
                        .anyMatch(port -> port.path("name").asString("").equals(portName))
                && slice.path("endpoints").values().stream()
                        .anyMatch(endpoint ->
                                endpoint.path("conditions").path("ready").asBoolean(true)
                                        && !endpoint.path("addresses").isEmpty());
    }
}

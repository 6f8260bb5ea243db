package io.davit.apiserver.webhook;

import io.davit.model.GroupVersionResource;
import io.davit.model.json.Json;
import io.davit.model.name.Simulation;
import io.davit.registry.resource.Catalog;
import io.davit.registry.resource.ServedVersion;
import io.davit.registry.watchcache.CachedObject;
import io.davit.registry.webhook.WebhookCallException;
import io.davit.registry.webhook.WebhookEndpoint;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Finds where a service of the cluster can be reached from here: at one of its ready endpoints, under its external name, or at its own
 * address. Endpoints come first, since nothing here forwards the addresses of services.
 *
 * <p>It never returns a simulated address, which may belong to an unrelated host on this machine's network.
 */
public final class ServiceResolver {

    private static final GroupVersionResource SERVICES_RESOURCE = new GroupVersionResource("", "v1", "services");
    private static final GroupVersionResource ENDPOINT_SLICES_RESOURCE =
            new GroupVersionResource("discovery.k8s.io", "v1", "endpointslices");
    private static final String SERVICE_NAME_LABEL = "kubernetes.io/service-name";

    private static final String SIMULATED_NODE_HINT =
            "run the server outside the cluster and point the Service or URL at it, or " + Simulation.USE_REAL_NODES;

    private final Catalog catalog;
    private final SimulatedNodes simulatedNodes;

    public ServiceResolver(Catalog catalog) {
        this.catalog = catalog;
        this.simulatedNodes = new SimulatedNodes(catalog);
    }

    /** @throws WebhookCallException if it has no address, or only simulated ones */
    public InetSocketAddress resolveService(WebhookEndpoint.Service serviceRef) {
        CachedObject cached = catalog.get(SERVICES_RESOURCE, serviceRef.namespace(), serviceRef.name());
        if (cached == null) {
            throw new WebhookCallException("service " + Json.quote(serviceRef.name()) + " not found");
        }
        JsonNode spec = cached.tree().path("spec");
        if (spec.path("type").asString("").equals("ExternalName")) {
            return resolveHost(spec.path("externalName").asString(""), serviceRef.port());
        }
        JsonNode port = spec.path("ports").values().stream()
                .filter(each -> each.path("port").asInt(0) == serviceRef.port())
                .findFirst()
                .orElseThrow(() -> new WebhookCallException("no service port " + serviceRef.port()
                        + " found for service " + Json.quote(serviceRef.name())));
        InetSocketAddress endpoint = pickEndpoint(serviceRef, port.path("name").asString(""));
        if (endpoint != null) {
            return endpoint;
        }
        String clusterIp = spec.path("clusterIP").asString("");
        if (clusterIp.isEmpty() || clusterIp.equals("None")) {
            throw new WebhookCallException("no endpoints available for service " + Json.quote(serviceRef.name()));
        }
        if (simulatedNodes.areAllSimulated()) {
            throw new WebhookCallException(
                    "no endpoints available for service %s, and its pods would be simulated and run no code: %s"
                            .formatted(Json.quote(serviceRef.name()), SIMULATED_NODE_HINT));
        }
        return new InetSocketAddress(clusterIp, serviceRef.port());
    }

    /** @throws WebhookCallException if the host is an address of a simulated node or its pods */
    InetSocketAddress resolveHost(String host, int port) {
        Optional<String> node = simulatedNodes.findNodeByPodIp(host);
        if (node.isPresent()) {
            throw new WebhookCallException("%s is an address of the simulated node %s, whose pods run no code: %s"
                    .formatted(host, Json.quote(node.get()), SIMULATED_NODE_HINT));
        }
        return InetSocketAddress.createUnresolved(host, port);
    }

    /** One address of an entry in an EndpointSlice. */
    private record Endpoint(JsonNode entry, String host, int port) {}

    /** Returns a random ready endpoint that is not simulated, or null if none is ready. */
    private @Nullable InetSocketAddress pickEndpoint(WebhookEndpoint.Service serviceRef, String portName) {
        List<Endpoint> ready = new ArrayList<>();
        listEndpointSlices(catalog, serviceRef.namespace(), serviceRef.name())
                .forEach(slice -> collectReadyEndpoints(slice, portName, ready));
        if (ready.isEmpty()) {
            return null;
        }
        List<Endpoint> real = ready.stream()
                .filter(each -> !simulatedNodes.isSimulatedPod(each.entry())
                        && simulatedNodes.findNodeByPodIp(each.host()).isEmpty())
                .toList();
        if (real.isEmpty()) {
            Endpoint first = ready.getFirst();
            String pod = first.entry().at("/targetRef/name").asString(first.host());
            throw new WebhookCallException("pod %s of service %s is simulated and runs no code: %s"
                    .formatted(Json.quote(pod), Json.quote(serviceRef.name()), SIMULATED_NODE_HINT));
        }
        Endpoint selected = real.get(ThreadLocalRandom.current().nextInt(real.size()));
        return new InetSocketAddress(selected.host(), selected.port());
    }

    /** The EndpointSlices of a service. */
    public static List<ObjectNode> listEndpointSlices(Catalog catalog, String namespace, String service) {
        ServedVersion slices = catalog.find(ENDPOINT_SLICES_RESOURCE);
        return slices == null
                ? List.of()
                : slices.storage().cache().list(slices.storage().keyPrefix(namespace)).objects().stream()
                        .filter(slice -> service.equals(slice.labels().get(SERVICE_NAME_LABEL)))
                        .map(CachedObject::tree)
                        .toList();
    }

    private static void collectReadyEndpoints(ObjectNode slice, String portName, List<Endpoint> ready) {
        for (JsonNode port : slice.path("ports")) {
            if (!port.path("name").asString("").equals(portName)
                    || !port.path("port").isNumber()) {
                continue;
            }
            for (JsonNode endpoint : slice.path("endpoints")) {
                if (endpoint.path("conditions").path("ready").asBoolean(true)) {
                    endpoint.path("addresses")
                            .forEach(address -> ready.add(new Endpoint(
                                    endpoint,
                                    address.asString(""),
                                    port.path("port").asInt(0))));
                }
            }
        }
    }
}

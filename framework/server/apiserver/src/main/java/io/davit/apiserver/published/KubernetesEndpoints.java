package io.davit.apiserver.published;

import io.davit.model.GroupVersionResource;
import io.davit.model.error.ApiException;
import io.davit.model.meta.Meta;
import io.davit.registry.Registry;
import io.davit.registry.resource.StoredResource;
import io.davit.registry.watchcache.CachedObject;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Publishes the API servers' addresses as the endpoints of the {@code kubernetes} Service. Servers that are only
 * reachable on loopback are omitted, because endpoints cannot be loopback addresses.
 */
public final class KubernetesEndpoints {

    private static final Logger LOG = LoggerFactory.getLogger(KubernetesEndpoints.class);

    private static final String SERVICE_NAME = "kubernetes";
    private static final GroupVersionResource ENDPOINTS_RESOURCE = new GroupVersionResource("", "v1", "endpoints");
    private static final GroupVersionResource ENDPOINT_SLICES_RESOURCE =
            new GroupVersionResource("discovery.k8s.io", "v1", "endpointslices");

    private KubernetesEndpoints() {}

    /** The advertised address of a server. */
    public record Address(String ip, int port) {

        private String addressType() {
            return ip.contains(":") ? "IPv6" : "IPv4";
        }
    }

    /**
     * @param servers empty if no server has an advertised address
     */
    public static void publish(Registry registry, Collection<Address> servers) {
        ServerManagedObject endpoints = new ServerManagedObject(registry, ENDPOINTS_RESOURCE, "default", SERVICE_NAME);
        try {
            if (servers.isEmpty()) {
                endpoints.delete();
            } else {
                endpoints.createOrUpdate(object -> populateEndpoints(object, servers));
            }
            publishSlices(registry, servers);
        } catch (ApiException e) {
            LOG.warn("failed to update the endpoints of the kubernetes Service reason={}", e.message());
        }
    }

    private static ObjectNode populateEndpoints(ObjectNode object, Collection<Address> servers) {
        // this class writes the EndpointSlices itself
        Meta.of(object).label("endpointslice.kubernetes.io/skip-mirror", "true");
        ArrayNode subsets = object.putArray("subsets");
        servers.stream()
                .collect(Collectors.groupingBy(Address::port, TreeMap::new, Collectors.toList()))
                .forEach((port, group) -> {
                    ObjectNode subset = subsets.addObject();
                    ArrayNode addresses = subset.putArray("addresses");
                    sortedIps(group).forEach(ip -> addresses.addObject().put("ip", ip));
                    setPort(subset, port);
                });
        return object;
    }

    /** Writes one EndpointSlice per port and address type. Usually all servers share one. */
    private static void publishSlices(Registry registry, Collection<Address> servers) {
        Map<String, List<Address>> groups = servers.stream()
                .collect(Collectors.groupingBy(
                        each -> each.addressType() + " " + each.port(), TreeMap::new, Collectors.toList()));
        Map<String, List<Address>> byName = new TreeMap<>();
        groups.values()
                .forEach(group -> byName.put(
                        byName.isEmpty()
                                ? SERVICE_NAME
                                : SERVICE_NAME + "-"
                                        + group.getFirst().addressType().toLowerCase(Locale.ROOT) + "-"
                                        + group.getFirst().port(),
                        group));
        for (String old : listSliceNames(registry)) {
            if (!byName.containsKey(old)) {
                new ServerManagedObject(registry, ENDPOINT_SLICES_RESOURCE, "default", old).delete();
            }
        }
        byName.forEach((name, group) -> new ServerManagedObject(registry, ENDPOINT_SLICES_RESOURCE, "default", name)
                .createOrUpdate(object -> populateSlice(object, group)));
    }

    private static List<String> listSliceNames(Registry registry) {
        StoredResource slices =
                registry.catalog().require(ENDPOINT_SLICES_RESOURCE).storage();
        return slices.cache().list(slices.keyPrefix("default")).objects().stream()
                .map(CachedObject::name)
                .filter(name -> name.equals(SERVICE_NAME) || name.startsWith(SERVICE_NAME + "-ipv"))
                .toList();
    }

    private static ObjectNode populateSlice(ObjectNode object, List<Address> servers) {
        Meta.of(object).label("kubernetes.io/service-name", SERVICE_NAME);
        object.put("addressType", servers.getFirst().addressType());
        ArrayNode endpoints = object.putArray("endpoints");
        for (String ip : sortedIps(servers)) {
            ObjectNode endpoint = endpoints.addObject();
            endpoint.putArray("addresses").add(ip);
            endpoint.putObject("conditions").put("ready", true);
        }
        setPort(object, servers.getFirst().port());
        return object;
    }

    private static Collection<String> sortedIps(List<Address> servers) {
        return servers.stream().map(Address::ip).collect(Collectors.toCollection(TreeSet::new));
    }

    private static void setPort(ObjectNode object, int port) {
        object.putArray("ports")
                .addObject()
                .put("name", "https")
                .put("port", port)
                .put("protocol", "TCP");
    }
}

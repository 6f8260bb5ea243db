package io.davit.registry.network;

import io.davit.model.GroupVersionResource;
import io.davit.model.error.ApiException;
import io.davit.model.error.Reason;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import io.davit.registry.request.ResourceTarget;
import io.davit.registry.resource.Body;
import io.davit.registry.resource.Catalog;
import io.davit.registry.resource.ServedVersion;
import io.davit.registry.resource.StoredResource;
import io.davit.registry.watchcache.CachedObject;
import io.davit.registry.write.DeleteRequest;
import io.davit.registry.write.Deleter;
import io.davit.registry.write.Precondition;
import io.davit.registry.write.WriteOptions;
import io.davit.registry.write.Writer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Allocates the cluster IPs of Services. Each allocation is an IPAddress object, whose creation resolves races.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/services-networking/cluster-ip-allocation/">Service ClusterIP
 *     allocation</a>
 */
final class ClusterIpAllocator {

    private static final GroupVersionResource IP_ADDRESSES_RESOURCE =
            new GroupVersionResource("networking.k8s.io", "v1", "ipaddresses");
    private static final GroupVersionResource SERVICE_CIDRS_RESOURCE =
            new GroupVersionResource("networking.k8s.io", "v1", "servicecidrs");
    private static final String MANAGED_BY_LABEL = "ipaddress.kubernetes.io/managed-by";
    private static final String ALLOCATOR_NAME = "ipallocator.k8s.io";
    private static final int MAX_RANDOM_ATTEMPTS = 32;

    private final Catalog catalog;
    private final Writer writer;
    private final Deleter deleter;
    private final RandomGenerator random;

    ClusterIpAllocator(Catalog catalog, Writer writer, Deleter deleter, RandomGenerator random) {
        this.catalog = catalog;
        this.writer = writer;
        this.deleter = deleter;
        this.random = random;
    }

    /** Returns the ranges that are ready for allocation. */
    List<AddressRange> listReadyRanges() {
        List<AddressRange> ranges = new ArrayList<>();
        ServedVersion servedVersion = catalog.require(SERVICE_CIDRS_RESOURCE);
        for (CachedObject object : servedVersion
                .storage()
                .cache()
                .list(servedVersion.storage().prefix())
                .objects()) {
            ObjectNode range = object.tree();
            if (isReady(range) && !Meta.of(range).isTerminating()) {
                for (JsonNode cidr : range.path("spec").path("cidrs")) {
                    if (cidr.asString("").indexOf(':') < 0) {
                        ranges.add(AddressRange.parse(cidr.asString("")));
                    }
                }
            }
        }
        return ranges;
    }

    boolean allocate(String address, String namespace, String service) {
        ServedVersion servedVersion = catalog.require(IP_ADDRESSES_RESOURCE);
        ObjectNode object =
                Json.object().put("apiVersion", "networking.k8s.io/v1").put("kind", "IPAddress");
        ObjectNode metadata = object.putObject("metadata").put("name", address);
        metadata.putObject("labels")
                .put("ipaddress.kubernetes.io/ip-family", "IPv4")
                .put(MANAGED_BY_LABEL, ALLOCATOR_NAME);
        object.putObject("spec")
                .putObject("parentRef")
                .put("group", "")
                .put("resource", "services")
                .put("namespace", namespace)
                .put("name", service);
        try {
            writer.create(ResourceTarget.of(servedVersion, "", address), Body.of(object), WriteOptions.system());
            return true;
        } catch (ApiException e) {
            if (e.reason() == Reason.ALREADY_EXISTS) {
                return false;
            }
            throw e;
        }
    }

    /** Allocates any free address. Returns an empty string if all ranges are full. */
    String allocateNext(String namespace, String service) {
        List<AddressRange> bands = listReadyRanges().stream()
                .flatMap(range -> range.dynamicAndStaticSubranges().stream())
                .toList();
        for (AddressRange band : bands) {
            for (int i = 0; i < MAX_RANDOM_ATTEMPTS; i++) {
                String address = band.addressAt(random.nextLong(band.size()));
                if (allocate(address, namespace, service)) {
                    return address;
                }
            }
            for (long n = 0; n < band.size(); n++) {
                String address = band.addressAt(n);
                if (isFree(address) && allocate(address, namespace, service)) {
                    return address;
                }
            }
        }
        return "";
    }

    void release(String address) {
        release(address, DeleteRequest.DEFAULT);
    }

    /** Releases an address, unless it was reallocated after the given revision. */
    void release(String address, long revision) {
        release(address, new DeleteRequest(null, null, new Precondition("", Long.toString(revision))));
    }

    private void release(String address, DeleteRequest request) {
        ServedVersion servedVersion = catalog.require(IP_ADDRESSES_RESOURCE);
        try {
            deleter.delete(ResourceTarget.of(servedVersion, "", address), request, WriteOptions.system());
        } catch (ApiException e) {
            boolean allocated = e.reason() == Reason.CONFLICT && request != DeleteRequest.DEFAULT;
            if (e.reason() != Reason.NOT_FOUND && !allocated) {
                throw e;
            }
        }
    }

    /**
     * Returns the addresses that are allocated to Services, with their revisions. IPAddress objects of other managers
     * are ignored.
     */
    Map<String, Long> allocatedAddresses() {
        StoredResource stored = catalog.require(IP_ADDRESSES_RESOURCE).storage();
        Map<String, Long> allocated = new HashMap<>();
        for (CachedObject object : stored.cache().list(stored.prefix()).objects()) {
            boolean managed = ALLOCATOR_NAME.equals(object.labels().get(MANAGED_BY_LABEL));
            if (managed) {
                allocated.put(Meta.of(object.tree()).name(), object.revision());
            }
        }
        return allocated;
    }

    private boolean isFree(String address) {
        ServedVersion servedVersion = catalog.require(IP_ADDRESSES_RESOURCE);
        return servedVersion.storage().cache().get(servedVersion.storage().key("", address)) == null;
    }

    private static boolean isReady(ObjectNode range) {
        for (JsonNode condition : range.path("status").path("conditions")) {
            if (condition.path("type").asString("").equals("Ready")) {
                return condition.path("status").asString("").equals("True");
            }
        }
        return false;
    }
}

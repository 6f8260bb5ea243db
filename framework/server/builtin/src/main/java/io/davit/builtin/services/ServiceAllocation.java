package io.davit.builtin.services;

import io.davit.builtin.rules.Defaulting;
import io.davit.builtin.rules.Field;
import io.davit.model.error.ApiException;
import io.davit.model.error.FieldErrors;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Allocates the cluster IPs, IP families and node ports of a Service.
 *
 * <p>It runs after defaulting and admission, and before {@code prepareForCreate} or {@code prepareForUpdate}. If the
 * write fails, the caller must release the newly allocated values, which it finds by comparing {@link AllocatedValues}.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/services-networking/cluster-ip-allocation/">Service ClusterIP
 *     allocation</a>
 */
public final class ServiceAllocation {

    private final ObjectNode service;
    private final @Nullable ObjectNode oldService;
    private final ServiceAllocators allocators;

    private ServiceAllocation(ObjectNode service, @Nullable ObjectNode oldService, ServiceAllocators allocators) {
        this.service = service;
        this.oldService = oldService;
        this.allocators = allocators;
    }

    /**
     * @throws ApiException 422 if a requested IP or port cannot be allocated
     */
    public static void allocateOnCreate(ObjectNode service, ServiceAllocators allocators) {
        ServiceUpdates.syncClusterIps(service);
        new ServiceAllocation(service, null, allocators).allocate();
    }

    /**
     * @throws ApiException 422 if a requested IP or port cannot be allocated
     */
    public static void allocateOnUpdate(ObjectNode service, ObjectNode old, ServiceAllocators allocators) {
        ServiceUpdates.preserveAllocatedValues(service, old);
        ServiceUpdates.syncClusterIps(service, old);
        new ServiceAllocation(service, old, allocators).allocate();
    }

    private void allocate() {
        if (ServiceFields.needsClusterIp(service)) {
            assignIpFamilies();
            allocateClusterIps();
        }
        if (ServiceFields.needsNodePorts(service)) {
            allocateNodePorts();
        } else {
            allocateRequestedNodePorts();
        }
        if (ServiceFields.needsHealthCheckPort(service)) {
            allocateHealthCheckPort();
        }
    }

    private Field spec() {
        return ServiceFields.spec(service);
    }

    private ObjectNode mutableSpec() {
        return Defaulting.ensureObject(service, "spec");
    }

    /** Infers {@code ipFamilies} and {@code ipFamilyPolicy} from each other and from the cluster IPs. */
    private void assignIpFamilies() {
        FieldErrors errors = new FieldErrors();
        ClusterIpRules.validateClusterIpFields(service, errors);
        throwIfInvalid(errors);
        if (oldService != null && ServiceFields.needsClusterIp(oldService)) {
            inheritIpFamilies(oldService);
        }
        validateIpFamilyPolicy(errors);
        List<String> families = inferFamilies(errors);
        throwIfInvalid(errors);
        boolean headless = ServiceFields.isHeadless(service);
        if (headless && spec().get("selector").size() == 0) {
            families = resolveHeadlessFamilies(families);
        } else {
            validateConfiguredFamilies(families, errors);
            throwIfInvalid(errors);
            families = withDefaultFamilies(families);
        }
        ArrayNode list = Json.array();
        families.forEach(list::add);
        mutableSpec().set("ipFamilies", list);
    }

    private void inheritIpFamilies(ObjectNode before) {
        Field was = ServiceFields.spec(before);
        boolean single = spec().get("ipFamilyPolicy").textEquals("SingleStack")
                && !was.get("ipFamilyPolicy").textEquals("SingleStack");
        if (spec().get("ipFamilyPolicy").isAbsent()) {
            Defaulting.copyField("ipFamilyPolicy", mutableSpec(), Defaulting.ensureObject(before, "spec"));
        }
        if (spec().get("ipFamilies").size() == 0) {
            Defaulting.copyField("ipFamilies", mutableSpec(), Defaulting.ensureObject(before, "spec"));
        }
        if (single) {
            for (String field : List.of("clusterIPs", "ipFamilies")) {
                if (spec().get(field).size() == 2 && ServiceFields.isUnchanged(field, service, before)) {
                    String first = spec().get(field).strings().getFirst();
                    mutableSpec().set(field, Json.array().add(first));
                }
            }
        }
    }

    private void validateIpFamilyPolicy(FieldErrors errors) {
        Field policy = spec().get("ipFamilyPolicy");
        if (policy.textEquals("SingleStack")) {
            String reason = "must be 'RequireDualStack' or 'PreferDualStack' when multiple ";
            if (spec().get("clusterIPs").size() == 2) {
                errors.invalid(policy.path(), policy.text(), reason + "cluster IPs are specified");
            }
            if (spec().get("ipFamilies").size() == 2) {
                errors.invalid(policy.path(), policy.text(), reason + "IP families are specified");
            }
        }
    }

    private List<String> inferFamilies(FieldErrors errors) {
        List<String> families = new ArrayList<>(spec().get("ipFamilies").strings());
        Field addresses = spec().get("clusterIPs");
        List<Field> items = addresses.items();
        for (int i = families.size(); i < items.size() && !items.get(i).textEquals(ServiceFields.NONE); i++) {
            String family = items.get(i).text().indexOf(':') >= 0 ? "IPv6" : "IPv4";
            if (allocators.ipFamilies().contains(family)) {
                families.add(family);
            } else {
                errors.invalid(
                        addresses.path().index(i),
                        addresses.valueForError(),
                        family + " is not configured on this cluster");
            }
        }
        return families;
    }

    /** A headless Service without a selector has externally managed endpoints, so any IP family is allowed. */
    private List<String> resolveHeadlessFamilies(List<String> requested) {
        List<String> families = new ArrayList<>(requested);
        if (families.isEmpty()) {
            families.add(allocators.ipFamilies().getFirst());
        }
        if (families.size() == 1 && !spec().get("ipFamilyPolicy").textEquals("SingleStack")) {
            families.add(otherFamily(families.getFirst()));
        }
        Defaulting.defaultStringIfEmpty(mutableSpec(), "ipFamilyPolicy", "RequireDualStack");
        return families;
    }

    private void validateConfiguredFamilies(List<String> families, FieldErrors errors) {
        Field policy = spec().get("ipFamilyPolicy");
        if (policy.textEquals("RequireDualStack") && allocators.ipFamilies().size() < 2) {
            errors.invalid(policy.path(), policy.text(), "this cluster is not configured for dual-stack services");
        }
        for (int i = 0; i < families.size(); i++) {
            if (!allocators.ipFamilies().contains(families.get(i))) {
                errors.invalid(
                        spec().get("ipFamilies").path().index(i), families.get(i), "not configured on this cluster");
            }
        }
    }

    private List<String> withDefaultFamilies(List<String> requested) {
        List<String> families = new ArrayList<>(requested);
        if (families.isEmpty()) {
            families.add(allocators.ipFamilies().getFirst());
        }
        if (spec().get("ipFamilyPolicy").isAbsent()) {
            mutableSpec().put("ipFamilyPolicy", families.size() == 2 ? "RequireDualStack" : "SingleStack");
        }
        boolean dual = !spec().get("ipFamilyPolicy").textEquals("SingleStack");
        if (dual && families.size() == 1 && allocators.ipFamilies().contains(otherFamily(families.getFirst()))) {
            families.add(otherFamily(families.getFirst()));
        }
        return families;
    }

    private static String otherFamily(String family) {
        return family.equals("IPv4") ? "IPv6" : "IPv4";
    }

    private void allocateClusterIps() {
        if (ServiceFields.isHeadless(service)) {
            return;
        }
        List<String> held = oldService == null || !ServiceFields.needsClusterIp(oldService)
                ? List.of()
                : ServiceFields.spec(oldService).get("clusterIPs").strings();
        Field requested = spec().get("clusterIPs");
        List<String> families = spec().get("ipFamilies").strings();
        ArrayNode assigned = Json.array();
        for (int i = 0; i < families.size(); i++) {
            String desired = i < requested.size() ? requested.strings().get(i) : "";
            // Cluster IPs are immutable once set. Validation reports the change, so no new IP is allocated here.
            boolean change = i < held.size() && !desired.isEmpty();
            assigned.add(change ? desired : allocateAddress(desired, families.get(i), requested));
        }
        if (!assigned.isEmpty()) {
            mutableSpec().set("clusterIPs", assigned);
            mutableSpec().put("clusterIP", assigned.get(0).asString(""));
        }
    }

    private String allocateAddress(String requested, String family, Field field) {
        if (requested.isEmpty()) {
            return allocators.allocateNextAddress(family);
        }
        String reason = allocators.allocateAddressOrGetError(requested);
        if (!reason.isEmpty()) {
            FieldErrors errors = new FieldErrors();
            errors.invalid(field.path(), field.valueForError(), "failed to allocate IP " + requested + ": " + reason);
            throwIfInvalid(errors);
        }
        return requested;
    }

    private void allocateNodePorts() {
        AllocatedValues held = oldService == null ? null : AllocatedValues.of(oldService);
        Map<Integer, Integer> byPort = new HashMap<>();
        List<ObjectNode> ports = Defaulting.objectsInList(mutableSpec(), "ports");
        for (int i = 0; i < ports.size(); i++) {
            ObjectNode port = ports.get(i);
            int number = port.path("port").asInt(0);
            int requested = port.path("nodePort").asInt(0);
            Integer shared = byPort.get(number);
            // The same port with two protocols shares a node port, even one that a later entry requests.
            if (requested == 0 && shared == null && oldService == null) {
                requested = findRequestedNodePort(number, ports);
            }
            if (requested == 0) {
                // In an update, every port gets its own node port.
                requested = shared != null && oldService == null ? shared : allocators.allocateNextPort();
            } else if (!byPort.containsValue(requested)
                    && (held == null || !held.nodePorts().contains(requested))) {
                allocateNodePortOrThrow(requested, i);
            }
            port.put("nodePort", requested);
            byPort.putIfAbsent(number, requested);
        }
    }

    /** Allocates the explicitly requested node ports of a LoadBalancer that disables automatic allocation. */
    private void allocateRequestedNodePorts() {
        if (!ServiceFields.type(service).equals(ServiceFields.TYPE_LOAD_BALANCER)) {
            return;
        }
        AllocatedValues held = oldService == null ? null : AllocatedValues.of(oldService);
        List<ObjectNode> ports = Defaulting.objectsInList(mutableSpec(), "ports");
        List<Integer> allocated = new ArrayList<>();
        for (int i = 0; i < ports.size(); i++) {
            int requested = ports.get(i).path("nodePort").asInt(0);
            if (requested != 0
                    && !allocated.contains(requested)
                    && (held == null || !held.nodePorts().contains(requested))) {
                allocateNodePortOrThrow(requested, i);
                allocated.add(requested);
            }
        }
    }

    private static int findRequestedNodePort(int number, List<ObjectNode> ports) {
        return ports.stream()
                .filter(port -> port.path("port").asInt(0) == number)
                .mapToInt(port -> port.path("nodePort").asInt(0))
                .filter(requested -> requested != 0)
                .findFirst()
                .orElse(0);
    }

    private void allocateNodePortOrThrow(int requested, int index) {
        String reason = allocators.allocatePortOrGetError(requested);
        if (!reason.isEmpty()) {
            FieldErrors errors = new FieldErrors();
            errors.invalid(spec().get("ports").path().index(index).child("nodePort"), requested, reason);
            throwIfInvalid(errors);
        }
    }

    private void allocateHealthCheckPort() {
        int requested = (int) spec().get("healthCheckNodePort").longValue();
        if (requested < 0 || requested > 65535) {
            // Validation reports the invalid port.
            return;
        }
        // Validation rejects a change of the port, so there is nothing to allocate for one.
        boolean retained = oldService != null
                && (ServiceFields.needsHealthCheckPort(oldService)
                        || AllocatedValues.of(oldService).nodePorts().contains(requested));
        if (requested == 0) {
            mutableSpec().put("healthCheckNodePort", allocators.allocateNextPort());
        } else if (!retained) {
            String reason = allocators.allocatePortOrGetError(requested);
            if (!reason.isEmpty()) {
                throw ApiException.internal(
                        "failed to allocate requested HealthCheck NodePort " + requested + ": " + reason);
            }
        }
    }

    private void throwIfInvalid(FieldErrors errors) {
        if (!errors.isEmpty()) {
            throw ApiException.invalid("", "Service", Meta.of(service).name(), errors.causes());
        }
    }
}

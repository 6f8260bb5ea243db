package io.davit.builtin.services;

import io.davit.builtin.rules.Defaulting;
import io.davit.builtin.rules.Field;
import io.davit.model.json.Json;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.node.ObjectNode;

/**
 * Keeps the allocated node ports and cluster IPs that an update omits, and drops fields that a new Service type does
 * not use.
 *
 * <p>Ports may change; {@link ServiceAllocation} checks that a new node port is free. {@link ServiceStrategy} enforces
 * the immutable fields.
 */
final class ServiceUpdates {

    private ServiceUpdates() {}

    /** Keeps the server-allocated values that an update omits. */
    static void preserveAllocatedValues(ObjectNode service, ObjectNode old) {
        ObjectNode spec = Defaulting.ensureObject(service, "spec");
        ObjectNode before = Defaulting.ensureObject(old, "spec");
        if (ServiceFields.needsClusterIp(old) && ServiceFields.needsClusterIp(service)) {
            if (ServiceFields.spec(service).get("clusterIP").isZeroValue()) {
                Defaulting.copyField("clusterIP", spec, before);
            }
            if (ServiceFields.spec(service).get("clusterIPs").isZeroValue()
                    && ServiceFields.isUnchanged("clusterIP", service, old)) {
                Defaulting.copyField("clusterIPs", spec, before);
            }
        }
        if (ServiceFields.needsNodePorts(old) && ServiceFields.needsNodePorts(service)) {
            preserveNodePorts(spec, before);
        }
        if (ServiceFields.needsHealthCheckPort(old)
                && ServiceFields.needsHealthCheckPort(service)
                && ServiceFields.spec(service).get("healthCheckNodePort").isZeroValue()) {
            Defaulting.copyField("healthCheckNodePort", spec, before);
        }
    }

    /** Restores omitted node ports by port name, unless another port now uses the number. */
    private static void preserveNodePorts(ObjectNode spec, ObjectNode before) {
        Set<Long> used = nodePorts(spec);
        used.retainAll(nodePorts(before));
        for (ObjectNode port : Defaulting.objectsInList(spec, "ports")) {
            Field now = Field.of(port);
            if (!now.get("nodePort").isZeroValue()) {
                continue;
            }
            for (ObjectNode previous : Defaulting.objectsInList(before, "ports")) {
                Field was = Field.of(previous);
                boolean match = was.get("name").text().equals(now.get("name").text());
                if (match && !used.contains(was.get("nodePort").longValue())) {
                    Defaulting.copyField("nodePort", port, previous);
                }
            }
        }
    }

    private static Set<Long> nodePorts(ObjectNode spec) {
        Set<Long> ports = new TreeSet<>();
        for (Field port : Field.of(spec).get("ports").items()) {
            if (!port.get("nodePort").isZeroValue()) {
                ports.add(port.get("nodePort").longValue());
            }
        }
        return ports;
    }

    /** Synchronizes {@code clusterIP} and {@code clusterIPs} if the client set only one of them. */
    static void syncClusterIps(ObjectNode service) {
        Field spec = ServiceFields.spec(service);
        if (!spec.get("clusterIP").isZeroValue() && spec.get("clusterIPs").size() == 0) {
            setClusterIpsFromClusterIp(service);
        }
    }

    static void syncClusterIps(ObjectNode service, ObjectNode old) {
        Field spec = ServiceFields.spec(service);
        if (!ServiceFields.isUnchanged("clusterIP", service, old)) {
            if (ServiceFields.isUnchanged("clusterIPs", service, old)
                    || spec.get("clusterIPs").size() == 0) {
                setClusterIpsFromClusterIp(service);
            }
        } else if (!ServiceFields.isUnchanged("clusterIPs", service, old)
                && spec.get("clusterIPs").size() == 0) {
            Defaulting.ensureObject(service, "spec").remove("clusterIP");
        }
    }

    private static void setClusterIpsFromClusterIp(ObjectNode service) {
        ObjectNode spec = Defaulting.ensureObject(service, "spec");
        String address = ServiceFields.spec(service).get("clusterIP").text();
        if (address.isEmpty()) {
            spec.remove("clusterIP");
            spec.remove("clusterIPs");
        } else {
            spec.set("clusterIPs", Json.array().add(address));
        }
    }

    /** Drops the fields that the new Service type does not use, if the client left them unchanged. */
    static void dropTypeDependentFields(ObjectNode service, ObjectNode old) {
        ObjectNode spec = Defaulting.ensureObject(service, "spec");
        if (ServiceFields.needsClusterIp(old) && !ServiceFields.needsClusterIp(service)) {
            if (ServiceFields.isUnchanged("clusterIP", service, old)
                    && ServiceFields.isUnchanged("clusterIPs", service, old)) {
                spec.remove("clusterIP");
                spec.remove("clusterIPs");
            }
            dropIfUnchanged("ipFamilies", service, old);
            dropIfUnchanged("ipFamilyPolicy", service, old);
            dropIfUnchanged("internalTrafficPolicy", service, old);
        }
        if (!ServiceFields.needsClusterIp(old)) {
            // Earlier releases stored an empty policy here.
            dropIfUnchanged("ipFamilyPolicy", service, old);
        }
        boolean dropsNodePorts = ServiceFields.allowsNodePorts(old) && !ServiceFields.allowsNodePorts(service);
        if (dropsNodePorts && nodePorts(Defaulting.ensureObject(old, "spec")).containsAll(nodePorts(spec))) {
            Defaulting.objectsInList(spec, "ports").forEach(port -> port.remove("nodePort"));
        }
        if (ServiceFields.needsHealthCheckPort(old) && !ServiceFields.needsHealthCheckPort(service)) {
            dropIfUnchanged("healthCheckNodePort", service, old);
        }
        if (ServiceFields.type(old).equals(ServiceFields.TYPE_LOAD_BALANCER)
                && !ServiceFields.type(service).equals(ServiceFields.TYPE_LOAD_BALANCER)) {
            dropIfUnchanged("allocateLoadBalancerNodePorts", service, old);
            dropIfUnchanged("loadBalancerClass", service, old);
        }
        if (ServiceFields.isExternallyAccessible(old) && !ServiceFields.isExternallyAccessible(service)) {
            dropIfUnchanged("externalTrafficPolicy", service, old);
        }
        if (!ServiceFields.type(service).equals(ServiceFields.TYPE_LOAD_BALANCER)) {
            Defaulting.ensureObject(service, "status").set("loadBalancer", Json.object());
        }
    }

    private static void dropIfUnchanged(String field, ObjectNode service, ObjectNode old) {
        if (ServiceFields.isUnchanged(field, service, old)) {
            Defaulting.ensureObject(service, "spec").remove(field);
        }
    }
}

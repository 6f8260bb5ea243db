package io.davit.builtin.services;

import io.davit.builtin.rules.Field;
import java.util.LinkedHashSet;
import java.util.Set;
import tools.jackson.databind.node.ObjectNode;

/** The cluster IPs and node ports that are allocated to a Service. */
public record AllocatedValues(Set<String> addresses, Set<Integer> ports) {

    public AllocatedValues {
        addresses = Set.copyOf(addresses);
        ports = Set.copyOf(ports);
    }

    public static AllocatedValues of(ObjectNode service) {
        Field spec = ServiceFields.spec(service);
        Set<String> addresses = new LinkedHashSet<>();
        if (ServiceFields.needsClusterIp(service)) {
            addresses.addAll(spec.get("clusterIPs").strings());
            addresses.remove(ServiceFields.NONE);
            addresses.remove("");
        }
        Set<Integer> ports = new LinkedHashSet<>();
        for (Field port : spec.get("ports").items()) {
            ports.add((int) port.get("nodePort").number());
        }
        ports.add((int) spec.get("healthCheckNodePort").number());
        ports.remove(0);
        return new AllocatedValues(addresses, ports);
    }

    /**
     * Returns the values that {@code other} lacks, which must be released after an update from this state to {@code
     * other}.
     */
    public AllocatedValues without(AllocatedValues other) {
        Set<String> releasedAddresses = new LinkedHashSet<>(addresses);
        releasedAddresses.removeAll(other.addresses);
        Set<Integer> releasedPorts = new LinkedHashSet<>(ports);
        releasedPorts.removeAll(other.ports);
        return new AllocatedValues(releasedAddresses, releasedPorts);
    }
}

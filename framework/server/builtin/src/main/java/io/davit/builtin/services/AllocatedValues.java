package io.davit.builtin.services;

import io.davit.builtin.rules.Field;
import java.util.LinkedHashSet;
import java.util.Set;
import tools.jackson.databind.node.ObjectNode;

/** The cluster IPs and node ports that are allocated to a Service. */
public record AllocatedValues(Set<String> clusterIps, Set<Integer> nodePorts) {

    public AllocatedValues {
        clusterIps = Set.copyOf(clusterIps);
        nodePorts = Set.copyOf(nodePorts);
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
            ports.add((int) port.get("nodePort").longValue());
        }
        ports.add((int) spec.get("healthCheckNodePort").longValue());
        ports.remove(0);
        return new AllocatedValues(addresses, ports);
    }

    /**
     * Returns the values that {@code other} lacks, which must be released after an update from this state to {@code
     * other}.
     */
    public AllocatedValues without(AllocatedValues other) {
        Set<String> releasedAddresses = new LinkedHashSet<>(clusterIps);
        releasedAddresses.removeAll(other.clusterIps);
        Set<Integer> releasedPorts = new LinkedHashSet<>(nodePorts);
        releasedPorts.removeAll(other.nodePorts);
        return new AllocatedValues(releasedAddresses, releasedPorts);
    }
}

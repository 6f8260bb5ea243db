package io.davit.builtin.services;

import io.davit.builtin.rules.Defaulting;
import io.davit.builtin.rules.Field;
import tools.jackson.databind.node.ObjectNode;

/** Sets the defaults of Services. */
final class ServiceDefaults {

    private static final int DEFAULT_AFFINITY_TIMEOUT_SECONDS = 10800;

    private ServiceDefaults() {}

    static void apply(ObjectNode service) {
        ObjectNode spec = Defaulting.ensureObject(service, "spec");
        Defaulting.defaultStringIfEmpty(spec, "sessionAffinity", ServiceFields.NONE);
        setSessionAffinityDefaults(spec);
        Defaulting.defaultStringIfEmpty(spec, "type", ServiceFields.TYPE_CLUSTER_IP);
        Defaulting.objectsInList(spec, "ports").forEach(ServiceDefaults::setPortDefaults);
        if (ServiceFields.isExternallyAccessible(service)) {
            Defaulting.defaultStringIfEmpty(spec, "externalTrafficPolicy", "Cluster");
        }
        if (ServiceFields.needsClusterIp(service)) {
            Defaulting.defaultStringIfAbsent(spec, "internalTrafficPolicy", "Cluster");
        }
        if (ServiceFields.type(service).equals(ServiceFields.TYPE_LOAD_BALANCER)) {
            Defaulting.defaultBoolean(spec, "allocateLoadBalancerNodePorts", true);
        }
        ObjectNode balancer = Defaulting.objectOrNull(Defaulting.objectOrNull(service, "status"), "loadBalancer");
        for (ObjectNode ingress : Defaulting.objectsInList(balancer, "ingress")) {
            if (ServiceFields.type(service).equals(ServiceFields.TYPE_LOAD_BALANCER)
                    && !Field.of(ingress).get("ip").isZeroValue()) {
                Defaulting.defaultStringIfAbsent(ingress, "ipMode", "VIP");
            }
        }
    }

    private static void setSessionAffinityDefaults(ObjectNode spec) {
        Field affinity = Field.of(spec).get("sessionAffinity");
        if (affinity.textEquals(ServiceFields.NONE)) {
            spec.remove("sessionAffinityConfig");
        }
        if (affinity.textEquals("ClientIP")) {
            Field seconds = Field.of(spec).get("sessionAffinityConfig", "clientIP", "timeoutSeconds");
            if (seconds.isAbsent()) {
                ObjectNode config = Defaulting.ensureObject(spec, "sessionAffinityConfig");
                Defaulting.defaultNumber(
                        Defaulting.ensureObject(config, "clientIP"),
                        "timeoutSeconds",
                        DEFAULT_AFFINITY_TIMEOUT_SECONDS);
            }
        }
    }

    private static void setPortDefaults(ObjectNode port) {
        Defaulting.defaultStringIfEmpty(port, "protocol", "TCP");
        if (Field.of(port).get("targetPort").isZeroValue()) {
            port.put("targetPort", Field.of(port).get("port").value().asInt(0));
        }
    }
}

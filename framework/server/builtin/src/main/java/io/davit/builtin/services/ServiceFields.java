package io.davit.builtin.services;

import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.SemanticEquality;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** Determines which fields apply to which type of Service. */
final class ServiceFields {

    static final String TYPE_CLUSTER_IP = "ClusterIP";
    static final String TYPE_NODE_PORT = "NodePort";
    static final String TYPE_LOAD_BALANCER = "LoadBalancer";
    static final String TYPE_EXTERNAL_NAME = "ExternalName";
    static final String NONE = "None";

    private ServiceFields() {}

    static Field spec(ObjectNode service) {
        return Field.of(service).get("spec");
    }

    static String type(ObjectNode service) {
        return spec(service).get("type").text();
    }

    static boolean needsClusterIp(ObjectNode service) {
        return !type(service).equals(TYPE_EXTERNAL_NAME);
    }

    /** A load balancer may have node ports even if none are allocated for it. */
    static boolean allowsNodePorts(ObjectNode service) {
        return type(service).equals(TYPE_NODE_PORT) || type(service).equals(TYPE_LOAD_BALANCER);
    }

    static boolean needsNodePorts(ObjectNode service) {
        return type(service).equals(TYPE_NODE_PORT)
                || (type(service).equals(TYPE_LOAD_BALANCER)
                        && (spec(service).get("allocateLoadBalancerNodePorts").isAbsent()
                                || spec(service)
                                        .get("allocateLoadBalancerNodePorts")
                                        .isTrue()));
    }

    static boolean needsHealthCheckPort(ObjectNode service) {
        return type(service).equals(TYPE_LOAD_BALANCER)
                && spec(service).get("externalTrafficPolicy").textEquals("Local");
    }

    static boolean isExternallyAccessible(ObjectNode service) {
        String type = type(service);
        return type.equals(TYPE_LOAD_BALANCER)
                || type.equals(TYPE_NODE_PORT)
                || (type.equals(TYPE_CLUSTER_IP)
                        && spec(service).get("externalIPs").size() > 0);
    }

    static boolean isHeadless(ObjectNode service) {
        List<String> addresses = spec(service).get("clusterIPs").strings();
        return addresses.size() == 1 && addresses.getFirst().equals(NONE);
    }

    static boolean isUnchanged(String field, ObjectNode service, ObjectNode old) {
        return SemanticEquality.equal(
                spec(service).get(field).value(), spec(old).get(field).value());
    }
}

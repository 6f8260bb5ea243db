package io.davit.quota;

import java.util.List;
import java.util.stream.StreamSupport;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Counts Services, LoadBalancer Services, and their node ports. */
final class ServiceEvaluator implements QuotaEvaluator {

    private static final String LOAD_BALANCERS_RESOURCE = "services.loadbalancers";
    private static final String NODE_PORTS_RESOURCE = "services.nodeports";
    private static final List<String> COUNT_RESOURCES = List.of("count/services", "services");

    @Override
    public boolean matchesResource(String resource) {
        return COUNT_RESOURCES.contains(resource)
                || resource.equals(LOAD_BALANCERS_RESOURCE)
                || resource.equals(NODE_PORTS_RESOURCE);
    }

    @Override
    public ResourceList usage(ObjectNode service) {
        JsonNode spec = service.path("spec");
        String type = spec.path("type").asString("");
        boolean isLoadBalancer = type.equals("LoadBalancer");
        boolean allocates = spec.path("allocateLoadBalancerNodePorts").asBoolean(true);
        JsonNode ports = spec.path("ports");
        long nodePorts = type.equals("NodePort") || isLoadBalancer && allocates
                ? ports.size()
                : isLoadBalancer ? countNodePorts(ports) : 0;
        return ResourceList.withSameAmount(COUNT_RESOURCES, 1)
                .plus(ResourceList.withSameAmount(List.of(LOAD_BALANCERS_RESOURCE), isLoadBalancer ? 1 : 0))
                .plus(ResourceList.withSameAmount(List.of(NODE_PORTS_RESOURCE), nodePorts));
    }

    private static long countNodePorts(JsonNode ports) {
        return StreamSupport.stream(ports.spliterator(), false)
                .filter(port -> port.path("nodePort").asInt(0) != 0)
                .count();
    }
}

package io.davit.kubelet.admission;

import io.davit.scheduler.predicates.HostPort;
import io.davit.scheduler.predicates.PodRequests;
import io.fabric8.kubernetes.api.model.PodSpec;
import java.util.List;
import java.util.Map;

/** The resources and host ports that a pod occupies on its node. */
record PodResourceInfo(Map<String, Long> requests, List<HostPort> hostPorts) {

    static PodResourceInfo of(PodSpec pod) {
        return new PodResourceInfo(Map.copyOf(PodRequests.compute(pod, Map.of())), HostPort.of(pod));
    }

    long requestFor(String resource) {
        return requests.getOrDefault(resource, 0L);
    }
}

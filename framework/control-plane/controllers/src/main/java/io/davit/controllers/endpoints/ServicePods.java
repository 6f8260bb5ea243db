package io.davit.controllers.endpoints;

import io.davit.controllers.workloads.PodStates;
import io.davit.operator.cache.Cache;
import io.davit.operator.cache.Key;
import io.davit.operator.cache.SelectorKeys;
import io.davit.operator.controller.Cluster;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the pods that Services select, and enqueues a pod's Services when it changes. */
final class ServicePods {

    private static final String SELECTOR_INDEX = "selector";
    private static final String LABEL_INDEX = "labels";

    private final Cache<Service> services;
    private final Cache<Pod> pods;

    ServicePods(Cluster cluster) {
        services = cluster.indexed(
                Service.class,
                SELECTOR_INDEX,
                service -> isManaged(service) ? List.of(selectorKey(service)) : List.of());
        pods = cluster.indexed(Pod.class, LABEL_INDEX, SelectorKeys.INDEX);
        cluster.watch(Service.class);
        cluster.watchAll(
                Pod.class,
                pod -> SelectorKeys.ofObject(pod).stream()
                        .flatMap(key -> services.find(SELECTOR_INDEX, key).stream())
                        .filter(service -> selects(service, pod))
                        .map(Key::of)
                        .toList());
    }

    private static String selectorKey(Service service) {
        return SelectorKeys.ofSelector(
                service.getMetadata().getNamespace(), service.getSpec().getSelector());
    }

    Optional<Service> findService(Key key) {
        return services.get(key);
    }

    Stream<Service> services() {
        return services.all().stream();
    }

    /** Returns whether the controllers manage the Service's endpoints. */
    static boolean isManaged(Service service) {
        return service.getSpec().getSelector() != null
                && !service.getSpec().getSelector().isEmpty()
                && !"ExternalName".equals(service.getSpec().getType());
    }

    /** Returns the selected pods that have an IP address and have not terminated. */
    List<PodEndpoint> endpointsOf(Service service) {
        return pods.find(LABEL_INDEX, selectorKey(service)).stream()
                .filter(pod -> selects(service, pod) && !PodStates.isTerminal(pod))
                .filter(pod -> pod.getStatus() != null
                        && pod.getStatus().getPodIP() != null
                        && !pod.getStatus().getPodIP().isEmpty())
                .map(pod -> PodEndpoint.of(service, pod))
                .toList();
    }

    private static boolean selects(Service service, Pod pod) {
        return isManaged(service)
                && Objects.requireNonNullElse(pod.getMetadata().getLabels(), Map.<String, String>of())
                        .entrySet()
                        .containsAll(service.getSpec().getSelector().entrySet());
    }

    static boolean isHeadless(Service service) {
        return "None".equals(service.getSpec().getClusterIP());
    }
}

package io.davit.controllers.endpoints;

import io.davit.controllers.workloads.ControllerClient;
import io.davit.operator.cache.Cache;
import io.davit.operator.cache.Key;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller;
import io.fabric8.kubernetes.api.model.EndpointAddress;
import io.fabric8.kubernetes.api.model.EndpointAddressBuilder;
import io.fabric8.kubernetes.api.model.EndpointPort;
import io.fabric8.kubernetes.api.model.EndpointPortBuilder;
import io.fabric8.kubernetes.api.model.EndpointSubset;
import io.fabric8.kubernetes.api.model.Endpoints;
import io.fabric8.kubernetes.api.model.EndpointsBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Maintains the Endpoints of Services, the predecessor of EndpointSlices.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/services-networking/service/#endpoints">Endpoints</a>
 */
public final class EndpointsController implements Controller {

    private static final int MAX_ADDRESSES = 1000;
    private static final String MANAGED_BY_LABEL = "endpoints.kubernetes.io/managed-by";
    private static final String CONTROLLER_NAME = "endpoint-controller";
    private static final String TRIGGER_TIME_ANNOTATION = "endpoints.kubernetes.io/last-change-trigger-time";
    private static final String OVER_CAPACITY_ANNOTATION = "endpoints.kubernetes.io/over-capacity";
    private static final String HEADLESS_LABEL = "service.kubernetes.io/headless";

    @Override
    public String name() {
        return "endpoints-controller";
    }

    @Override
    public Reconciler start(Cluster cluster) {
        ServicePods pods = new ServicePods(cluster);
        Cache<Endpoints> endpointsCache = cluster.watch(Endpoints.class, each -> isManaged(each) ? Key.of(each) : null);
        ControllerClient controllerClient = new ControllerClient(cluster.api());
        return ControllerClient.requeueOnConflict(key -> {
            Optional<Endpoints> existing = endpointsCache.get(key);
            Optional<Service> service = pods.findService(key);
            if (service.isEmpty()) {
                existing.filter(EndpointsController::isManaged).ifPresent(controllerClient::delete);
            } else if (ServicePods.isManaged(service.get())) {
                Endpoints desired = desiredEndpoints(service.get(), pods.endpointsOf(service.get()), cluster.now());
                try {
                    createOrUpdate(controllerClient, existing, desired);
                } catch (KubernetesClientException e) {
                    if (e.getCode() != 409 && !ControllerClient.isNamespaceTerminating(e)) {
                        recordFailure(cluster, desired, existing, key, String.valueOf(e.getMessage()));
                    }
                    throw e;
                }
            }
            return Result.done();
        });
    }

    private static boolean isManaged(Endpoints endpoints) {
        return endpoints.getMetadata().getLabels() != null
                && CONTROLLER_NAME.equals(endpoints.getMetadata().getLabels().get(MANAGED_BY_LABEL));
    }

    private static void recordFailure(
            Cluster cluster, Endpoints desired, Optional<Endpoints> existing, Key service, String reason) {
        if (existing.isEmpty()) {
            String message = "Failed to create endpoint for service %s: %s".formatted(service, reason);
            cluster.events().from(CONTROLLER_NAME).warning(desired, "FailedToCreateEndpoint", message);
        } else {
            String message = "Failed to update endpoint %s: %s".formatted(service, reason);
            cluster.events().from(CONTROLLER_NAME).warning(existing.get(), "FailedToUpdateEndpoint", message);
        }
    }

    private static void createOrUpdate(
            ControllerClient controllerClient, Optional<Endpoints> existing, Endpoints desired) {
        if (existing.isEmpty()) {
            controllerClient.create(desired);
        } else if (!existing.get().getSubsets().equals(desired.getSubsets())
                || !desired.getMetadata()
                        .getLabels()
                        .equals(existing.get().getMetadata().getLabels())) {
            controllerClient.replace(new EndpointsBuilder(existing.get())
                    .editMetadata()
                    .withLabels(desired.getMetadata().getLabels())
                    .withAnnotations(desired.getMetadata().getAnnotations())
                    .endMetadata()
                    .withSubsets(desired.getSubsets())
                    .build());
        }
    }

    private static Endpoints desiredEndpoints(Service service, List<PodEndpoint> backends, Instant now) {
        List<String> families = service.getSpec().getIpFamilies();
        boolean ipv6 =
                families != null && !families.isEmpty() && families.getFirst().equals("IPv6");
        List<PodEndpoint> endpoints = backends.stream()
                .filter(podEndpoint -> podEndpoint.findAddress(ipv6).isPresent()
                        && (!podEndpoint.terminating() || podEndpoint.publishNotReady()))
                .filter(podEndpoint -> !podEndpoint.ports().isEmpty()
                        || service.getSpec().getPorts().isEmpty())
                .toList();
        List<PodEndpoint> fitting = Stream.concat(
                        endpoints.stream().filter(PodEndpoint::isReady),
                        endpoints.stream().filter(podEndpoint -> !podEndpoint.isReady()))
                .limit(MAX_ADDRESSES)
                .toList();
        Map<String, String> annotations = new TreeMap<>();
        annotations.put(
                TRIGGER_TIME_ANNOTATION, now.truncatedTo(ChronoUnit.SECONDS).toString());
        if (fitting.size() < endpoints.size()) {
            annotations.put(OVER_CAPACITY_ANNOTATION, "truncated");
        }
        return new EndpointsBuilder()
                .withNewMetadata()
                .withNamespace(service.getMetadata().getNamespace())
                .withName(service.getMetadata().getName())
                .withLabels(endpointsLabels(service))
                .withAnnotations(annotations)
                .endMetadata()
                .withSubsets(buildSubsets(service, fitting, ipv6))
                .build();
    }

    /** One subset for all ports that have the same pods. */
    private static List<EndpointSubset> buildSubsets(Service service, List<PodEndpoint> backends, boolean ipv6) {
        Map<List<Integer>, List<EndpointPort>> portsByBackends = new LinkedHashMap<>();
        Map<PodEndpoint.Port, List<Integer>> backendsByPort = new LinkedHashMap<>();
        for (int i = 0; i < backends.size(); i++) {
            for (PodEndpoint.Port port : backends.get(i).ports()) {
                backendsByPort.computeIfAbsent(port, any -> new ArrayList<>()).add(i);
            }
        }
        backendsByPort.forEach((port, members) -> portsByBackends
                .computeIfAbsent(members, any -> new ArrayList<>())
                .add(toEndpointPort(port)));
        if (backendsByPort.isEmpty() && !backends.isEmpty()) {
            portsByBackends.put(IntStream.range(0, backends.size()).boxed().toList(), List.of());
        }
        List<EndpointSubset> subsets = new ArrayList<>();
        portsByBackends.forEach((members, ports) -> {
            Map<Boolean, List<EndpointAddress>> byReadiness = members.stream()
                    .map(backends::get)
                    .collect(Collectors.partitioningBy(
                            PodEndpoint::isReady,
                            Collectors.mapping(
                                    podEndpoint -> toEndpointAddress(service, podEndpoint, ipv6),
                                    Collectors.toList())));
            subsets.add(new EndpointSubset(byReadiness.get(true), byReadiness.get(false), ports));
        });
        return subsets;
    }

    private static Map<String, String> endpointsLabels(Service service) {
        Map<String, String> labels =
                new TreeMap<>(Objects.requireNonNullElse(service.getMetadata().getLabels(), Map.of()));
        labels.put(MANAGED_BY_LABEL, CONTROLLER_NAME);
        if (ServicePods.isHeadless(service)) {
            labels.put(HEADLESS_LABEL, "");
        }
        return labels;
    }

    private static EndpointAddress toEndpointAddress(Service service, PodEndpoint podEndpoint, boolean ipv6) {
        return new EndpointAddressBuilder()
                .withIp(podEndpoint.findAddress(ipv6).orElseThrow())
                .withHostname(podEndpoint.hostname(service))
                .withNodeName(podEndpoint.pod().getSpec().getNodeName())
                .withTargetRef(podEndpoint.targetRef())
                .build();
    }

    private static EndpointPort toEndpointPort(PodEndpoint.Port port) {
        return new EndpointPortBuilder()
                .withName(port.name().isEmpty() ? null : port.name())
                .withProtocol(port.protocol())
                .withPort(port.number())
                .withAppProtocol(port.appProtocol())
                .build();
    }
}

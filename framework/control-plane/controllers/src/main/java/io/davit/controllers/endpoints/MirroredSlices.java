package io.davit.controllers.endpoints;

import io.davit.controllers.workloads.ControllerRefs;
import io.fabric8.kubernetes.api.model.EndpointAddress;
import io.fabric8.kubernetes.api.model.EndpointSubset;
import io.fabric8.kubernetes.api.model.Endpoints;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.discovery.v1.Endpoint;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointPort;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointPortBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSliceBuilder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The EndpointSlices that mirror an Endpoints object: one per address family and set of ports.
 *
 * @param warnings messages about skipped addresses, by Event reason
 */
record MirroredSlices(List<EndpointSlice> slices, Map<String, String> warnings) {

    static final String SERVICE_NAME_LABEL = "kubernetes.io/service-name";
    static final String MANAGED_BY_LABEL = "endpointslice.kubernetes.io/managed-by";
    static final String CONTROLLER_NAME = "endpointslicemirroring-controller.k8s.io";

    private static final int MAX_ENDPOINTS = 1000;
    private static final List<String> SKIPPED_ANNOTATIONS = List.of(
            "endpoints.kubernetes.io/last-change-trigger-time", "kubectl.kubernetes.io/last-applied-configuration");
    private static final String OCTET_REGEX = "(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";
    private static final Predicate<String> IS_IPV4 =
            Pattern.compile("(" + OCTET_REGEX + "\\.){3}" + OCTET_REGEX).asMatchPredicate();
    private static final Predicate<String> IS_IPV6 =
            Pattern.compile("(?=.*:.*:)[0-9a-fA-F:.]{2,45}").asMatchPredicate();

    /** The address family and ports that the endpoints of one slice share. */
    private record SliceKey(String family, List<EndpointPort> ports) {}

    static MirroredSlices of(Endpoints endpoints) {
        Map<SliceKey, List<Endpoint>> groups = new LinkedHashMap<>();
        int invalid = 0;
        int skipped = 0;
        for (EndpointSubset subset : endpoints.getSubsets()) {
            List<EndpointPort> ports = subset.getPorts().stream()
                    .map(port -> new EndpointPortBuilder()
                            .withName(Objects.requireNonNullElse(port.getName(), ""))
                            .withProtocol(port.getProtocol())
                            .withPort(port.getPort())
                            .withAppProtocol(port.getAppProtocol())
                            .build())
                    .toList();
            List<Endpoint> all = Stream.concat(
                            subset.getAddresses().stream().map(address -> toEndpoint(address, true)),
                            subset.getNotReadyAddresses().stream().map(address -> toEndpoint(address, false)))
                    .toList();
            List<Endpoint> valid =
                    all.stream().filter(each -> !addressTypeOf(each).isEmpty()).toList();
            valid.stream()
                    .limit(MAX_ENDPOINTS)
                    .forEach(each -> groups.computeIfAbsent(
                                    new SliceKey(addressTypeOf(each), ports), any -> new ArrayList<>())
                            .add(each));
            invalid += all.size() - valid.size();
            skipped += all.size() - Math.min(MAX_ENDPOINTS, valid.size());
        }
        List<EndpointSlice> slices = new ArrayList<>();
        groups.forEach((group, addresses) -> slices.add(buildSlice(endpoints, group, addresses)));
        return new MirroredSlices(slices, buildWarnings(invalid, skipped));
    }

    private static Map<String, String> buildWarnings(int invalid, int skipped) {
        Map<String, String> warnings = new TreeMap<>();
        if (invalid > 0) {
            warnings.put(
                    "InvalidIPAddress",
                    "Skipped %d invalid IP addresses when mirroring to EndpointSlices".formatted(invalid));
        }
        if (skipped > invalid) {
            warnings.put(
                    "TooManyAddressesToMirror",
                    "A max of %d addresses can be mirrored to EndpointSlices per Endpoints subset. %d addresses were skipped"
                            .formatted(MAX_ENDPOINTS, skipped));
        }
        return warnings;
    }

    private static Endpoint toEndpoint(EndpointAddress address, boolean ready) {
        return new EndpointBuilder()
                .withAddresses(address.getIp())
                .withNewConditions()
                .withReady(ready)
                .endConditions()
                .withHostname(address.getHostname())
                .withNodeName(address.getNodeName())
                .withTargetRef(address.getTargetRef())
                .build();
    }

    /** Returns the address family; empty if the address is invalid. */
    private static String addressTypeOf(Endpoint endpoint) {
        String address = endpoint.getAddresses().getFirst();
        return IS_IPV4.test(address) ? "IPv4" : IS_IPV6.test(address) ? "IPv6" : "";
    }

    private static EndpointSlice buildSlice(Endpoints endpoints, SliceKey group, List<Endpoint> addresses) {
        ObjectMeta meta = endpoints.getMetadata();
        Map<String, String> annotations = new TreeMap<>(Objects.requireNonNullElse(meta.getAnnotations(), Map.of()));
        SKIPPED_ANNOTATIONS.forEach(annotations::remove);
        return new EndpointSliceBuilder()
                .withNewMetadata()
                .withNamespace(meta.getNamespace())
                .withGenerateName(meta.getName() + "-")
                .withLabels(meta.getLabels())
                .addToLabels(SERVICE_NAME_LABEL, meta.getName())
                .addToLabels(MANAGED_BY_LABEL, CONTROLLER_NAME)
                .withAnnotations(annotations)
                .withOwnerReferences(ControllerRefs.newControllerRef(endpoints))
                .endMetadata()
                .withAddressType(group.family())
                .withPorts(group.ports())
                .withEndpoints(addresses)
                .build();
    }
}

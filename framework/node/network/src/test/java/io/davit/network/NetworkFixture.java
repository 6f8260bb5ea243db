package io.davit.network;

import io.davit.network.policy.DestinationPort;
import io.davit.network.state.NetworkState;
import io.davit.operator.cache.Key;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointPort;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointPortBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSliceBuilder;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/** A cluster from few words. EndpointSlices of Services with a selector are made as Kubernetes makes them, where none is given. */
public final class NetworkFixture {

    private static final KubernetesSerialization YAML = new KubernetesSerialization();

    private final List<HasMetadata> objects = new ArrayList<>();

    /** Lines such as {@code pod shop/web app=web 10.1.1.1 node1 http:8080}. */
    public NetworkFixture addLines(String text) {
        text.lines().map(String::strip).filter(line -> !line.isEmpty()).forEach(this::addLine);
        return this;
    }

    /** Objects between lines of three dashes. */
    public NetworkFixture addYaml(String text) {
        for (String each : text.split("(?m)^---$")) {
            add(YAML.unmarshal("---\n" + each));
        }
        return this;
    }

    public NetworkFixture add(HasMetadata object) {
        objects.removeIf(each ->
                each.getClass().equals(object.getClass()) && Key.of(each).equals(Key.of(object)));
        objects.add(object);
        return this;
    }

    public NetworkFixture copy() {
        NetworkFixture copy = new NetworkFixture();
        copy.objects.addAll(objects);
        return copy;
    }

    public NetworkState toNetworkState() {
        NetworkState network = new NetworkState();
        objects.forEach(network::put);
        for (HasMetadata object : objects) {
            if (object instanceof Service service
                    && network.slicesOf(Key.of(service)).isEmpty()) {
                buildEndpointSlices(service).forEach(network::put);
            }
        }
        return network;
    }

    private void addLine(String line) {
        List<String> words = Arrays.asList(line.split(" +"));
        List<String> rest = words.subList(2, words.size());
        switch (words.getFirst()) {
            case "namespace" ->
                addYaml(
                        "{apiVersion: v1, kind: Namespace, metadata: {name: %s, labels: {kubernetes.io/metadata.name: %s%s}}}"
                                .formatted(words.get(1), words.get(1), withLeadingComma(labelsYaml(rest))));
            case "node" -> addYaml("""
                        {apiVersion: v1, kind: Node, metadata: {name: %s, labels: {topology.kubernetes.io/zone: %s}},
                        status: {addresses: [{type: InternalIP, address: %s}]}}""".formatted(words.get(1), rest.get(1), rest.getFirst()));
            case "pod" -> addPod(Key.parse(words.get(1)), rest);
            case "service" -> addService(Key.parse(words.get(1)), rest);
            default -> throw new IllegalArgumentException(line);
        }
    }

    private static String withLeadingComma(String labels) {
        return labels.isEmpty() ? "" : ", " + labels;
    }

    private static String labelsYaml(List<String> words) {
        return words.stream()
                .filter(word -> word.contains("="))
                .map(word -> word.replace("=", ": "))
                .collect(Collectors.joining(", "));
    }

    private void addPod(Key key, List<String> words) {
        List<String> others = words.stream().filter(word -> !word.contains("=")).toList();
        String node = others.get(1);
        boolean host = others.getFirst().startsWith("192.");
        String ports =
                others.stream().skip(2).map(NetworkFixture::containerPortYaml).collect(Collectors.joining(", "));
        addYaml("""
                {apiVersion: v1, kind: Pod, metadata: {namespace: %s, name: %s, labels: {%s}},
                spec: {nodeName: %s, hostNetwork: %s, containers: [{name: c, image: i, ports: [%s]}]},
                status: {phase: Running, podIP: %s, conditions: [{type: Ready, status: "True"}]}}""".formatted(key.namespace(), key.name(), labelsYaml(words), node, host, ports, others.getFirst()));
    }

    private static String containerPortYaml(String word) {
        String[] parts = word.split("[:/]");
        return "{name: %s, containerPort: %s, protocol: %s}"
                .formatted(parts[0], parts[1], parts.length > 2 ? parts[2] : "TCP");
    }

    private void addService(Key key, List<String> words) {
        List<String> others = words.stream().filter(word -> !word.contains("=")).toList();
        String ports = others.stream()
                .skip(1)
                .map(word -> word.split("[:/>]"))
                .map(parts -> "{name: %s, port: %s, protocol: %s, targetPort: %s}"
                        .formatted(parts[0], parts[1], parts[2], parts[3]))
                .collect(Collectors.joining(", "));
        addYaml("""
                {apiVersion: v1, kind: Service, metadata: {namespace: %s, name: %s},
                spec: {clusterIP: %s, selector: {%s}, ports: [%s]}}""".formatted(key.namespace(), key.name(), others.getFirst(), labelsYaml(words), ports));
    }

    /** One for each pod. */
    private List<EndpointSlice> buildEndpointSlices(Service service) {
        Map<String, String> selector =
                Objects.requireNonNullElse(service.getSpec().getSelector(), new HashMap<>());
        List<EndpointSlice> slices = new ArrayList<>();
        for (HasMetadata object : objects) {
            if (object instanceof Pod pod
                    && !selector.isEmpty()
                    && pod.getMetadata()
                            .getNamespace()
                            .equals(service.getMetadata().getNamespace())
                    && pod.getMetadata().getLabels().entrySet().containsAll(selector.entrySet())
                    && pod.getStatus().getPodIP() != null) {
                slices.add(buildEndpointSlice(service, pod));
            }
        }
        return slices;
    }

    private static EndpointSlice buildEndpointSlice(Service service, Pod pod) {
        boolean serving = pod.getStatus().getConditions().stream()
                .anyMatch(each ->
                        each.getType().equals("Ready") && each.getStatus().equals("True"));
        boolean terminating = pod.getMetadata().getDeletionTimestamp() != null;
        return new EndpointSliceBuilder()
                .withNewMetadata()
                .withNamespace(service.getMetadata().getNamespace())
                .withName(service.getMetadata().getName() + "-"
                        + pod.getMetadata().getName())
                .addToLabels("kubernetes.io/service-name", service.getMetadata().getName())
                .endMetadata()
                .withAddressType(pod.getStatus().getPodIP().contains(":") ? "IPv6" : "IPv4")
                .withPorts(service.getSpec().getPorts().stream()
                        .flatMap(port -> toEndpointPort(port, pod).stream())
                        .toList())
                .addNewEndpoint()
                .withAddresses(pod.getStatus().getPodIP())
                .withNodeName(pod.getSpec().getNodeName())
                .withHostname(pod.getSpec().getHostname())
                .withNewConditions()
                .withReady(serving && !terminating)
                .withServing(serving)
                .withTerminating(terminating)
                .endConditions()
                .withNewTargetRef()
                .withKind("Pod")
                .withNamespace(pod.getMetadata().getNamespace())
                .withName(pod.getMetadata().getName())
                .endTargetRef()
                .endEndpoint()
                .build();
    }

    private static Optional<EndpointPort> toEndpointPort(ServicePort port, Pod pod) {
        Optional<Integer> number = port.getTargetPort() == null
                ? Optional.of(port.getPort())
                : port.getTargetPort().getIntVal() != null
                        ? Optional.of(port.getTargetPort().getIntVal())
                        : DestinationPort.containerPorts(pod)
                                .filter(each -> port.getTargetPort().getStrVal().equals(each.getName()))
                                .map(ContainerPort::getContainerPort)
                                .findFirst();
        return number.map(found -> new EndpointPortBuilder()
                .withName(port.getName())
                .withProtocol(port.getProtocol())
                .withPort(found)
                .build());
    }
}

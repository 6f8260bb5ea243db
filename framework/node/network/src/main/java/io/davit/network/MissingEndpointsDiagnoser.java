package io.davit.network;

import static java.util.stream.Collectors.joining;

import io.davit.network.service.Frontend;
import io.davit.network.state.IpAddresses;
import io.davit.network.state.NetworkState;
import io.davit.operator.cache.Key;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.Service;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Explains why a Service has no usable endpoints. */
final class MissingEndpointsDiagnoser {

    private final NetworkState networkState;

    MissingEndpointsDiagnoser(NetworkState networkState) {
        this.networkState = networkState;
    }

    String explain(Service service) {
        Key key = Key.of(service);
        Map<String, String> selector =
                Objects.requireNonNullElse(service.getSpec().getSelector(), Map.<String, String>of());
        if (selector.isEmpty()) {
            return "Service " + key + " has no selector, and no EndpointSlice lists endpoints for it";
        }
        List<Pod> all = networkState.podsIn(key.namespace() == null ? "" : key.namespace());
        List<Pod> selected = all.stream()
                .filter(pod -> labelsOrEmpty(pod).entrySet().containsAll(selector.entrySet()))
                .filter(pod -> !IpAddresses.isTerminal(pod))
                .toList();
        if (selected.isEmpty()) {
            return "the selector of Service %s, %s, matches no pod%s"
                    .formatted(key, formatLabels(selector), describeClosestPod(selector, all));
        }
        List<Pod> ready =
                selected.stream().filter(MissingEndpointsDiagnoser::isReady).toList();
        if (ready.isEmpty()) {
            return "no pod of Service %s is ready: %s"
                    .formatted(
                            key,
                            ConnectionTrace.abbreviate(selected.stream()
                                    .map(MissingEndpointsDiagnoser::describeState)
                                    .toList()));
        }
        return service.getSpec().getPorts().stream()
                .filter(port ->
                        port.getTargetPort() != null && port.getTargetPort().getIntVal() == null)
                .map(port -> "no ready pod of Service %s has a port named %s"
                        .formatted(key, port.getTargetPort().getStrVal()))
                .findFirst()
                .orElse("no EndpointSlice lists the ready pods of Service " + key
                        + ": is the endpointslice-controller running?");
    }

    /** Describes a pod that partially matches the selector, and the labels that differ. */
    private static String describeClosestPod(Map<String, String> selector, List<Pod> pods) {
        Optional<Pod> found = pods.stream()
                .filter(pod -> selector.keySet().stream().anyMatch(labelsOrEmpty(pod)::containsKey))
                .max(Comparator.comparingLong(pod -> selector.entrySet().stream()
                        .filter(labelsOrEmpty(pod).entrySet()::contains)
                        .count()));
        return found.map(pod -> "; the closest is %s with %s"
                        .formatted(Key.of(pod), describeLabelDifferences(selector, labelsOrEmpty(pod))))
                .orElse("");
    }

    private static String describeLabelDifferences(Map<String, String> selector, Map<String, String> labels) {
        return selector.entrySet().stream()
                .filter(each -> !labels.entrySet().contains(each))
                .map(Map.Entry::getKey)
                .map(name -> labels.containsKey(name) ? name + "=" + labels.get(name) : "no " + name)
                .collect(joining(", "));
    }

    private static String describeState(Pod pod) {
        String problem = EndpointChecker.findPodProblem(pod);
        return Key.of(pod) + " (" + (problem == null ? "not ready" : problem) + ")";
    }

    private static boolean isReady(Pod pod) {
        return pod.getStatus() != null
                && pod.getStatus().getConditions().stream()
                        .filter(each -> "Ready".equals(each.getType()))
                        .map(PodCondition::getStatus)
                        .anyMatch("True"::equals);
    }

    private static Map<String, String> labelsOrEmpty(Pod pod) {
        return Objects.requireNonNullElse(pod.getMetadata().getLabels(), Map.of());
    }

    private static String formatLabels(Map<String, String> labels) {
        return labels.entrySet().stream()
                .map(each -> each.getKey() + "=" + each.getValue())
                .sorted()
                .collect(joining(","));
    }

    /** Lists a Service's ports, for the error about an unknown port. */
    static String describePorts(Service service) {
        return Frontend.of(service).stream()
                .map(each -> each.port().getPort() + "/" + each.protocol()
                        + (each.portName().isEmpty() ? "" : " (" + each.portName() + ")"))
                .distinct()
                .collect(joining(", "));
    }
}

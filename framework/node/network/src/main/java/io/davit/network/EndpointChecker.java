package io.davit.network;

import static java.util.stream.Collectors.joining;

import io.davit.model.name.Ip;
import io.davit.network.Step.Result;
import io.davit.network.policy.DestinationPort;
import io.davit.network.policy.NetworkPolicyEvaluator;
import io.davit.network.policy.Peer;
import io.davit.network.policy.Verdict;
import io.davit.network.service.ServiceEndpoint;
import io.davit.network.state.NetworkState;
import io.davit.operator.cache.Key;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Checks a connection at its endpoint: the NetworkPolicies of both ends, and whether the port is listening. */
final class EndpointChecker {

    private final NetworkState networkState;
    private final NetworkPolicyEvaluator policyEvaluator;
    private final String protocol;

    EndpointChecker(NetworkState networkState, String protocol) {
        this.networkState = networkState;
        this.policyEvaluator = new NetworkPolicyEvaluator(networkState);
        this.protocol = protocol;
    }

    ConnectionTrace.Branch check(Peer from, ServiceEndpoint endpoint) {
        Optional<Pod> pod = Optional.ofNullable(endpoint.pod())
                .flatMap(networkState::pod)
                .or(() -> networkState.podAt(endpoint.address()));
        return pod.map(found -> check(from, found, endpoint.port(), endpoint.toString()))
                .orElseGet(() -> check(from, endpoint, endpoint.toString()));
    }

    /** Checks a connection to an endpoint that is not a pod. */
    private ConnectionTrace.Branch check(Peer from, ServiceEndpoint endpoint, String name) {
        Peer to = networkState
                .nodeAt(endpoint.address())
                .map(Peer::of)
                .orElseGet(() -> new Peer.ExternalPeer(Ip.lenient(endpoint.address())));
        return new ConnectionTrace.Branch(
                name,
                Optional.empty(),
                List.of(checkEgress(from, to, new DestinationPort(endpoint.port(), protocol, List.of()))));
    }

    ConnectionTrace.Branch check(Peer from, Pod pod, int number, String address) {
        DestinationPort port = DestinationPort.of(number, protocol, pod);
        Peer to = Peer.of(pod);
        List<Step> steps = new ArrayList<>();
        steps.add(checkEgress(from, to, port));
        steps.add(toPolicyStep("Ingress policy", policyEvaluator.evaluateIngress(from, to, port)));
        steps.add(checkListening(pod, number));
        return new ConnectionTrace.Branch(
                address + " (" + Key.of(pod) + ")",
                Optional.of(new ConnectionTrace.PodPort(Key.of(pod), number)),
                steps);
    }

    Step checkEgress(Peer from, Peer to, DestinationPort port) {
        return toPolicyStep("Egress policy", policyEvaluator.evaluateEgress(from, to, port));
    }

    private static Step toPolicyStep(String name, Verdict verdict) {
        return new Step(name, verdict.isAllowed() ? Result.PASSES : Result.DROPS, verdict.toString());
    }

    /** Returns whether NetworkPolicies allow the connection. */
    boolean isAllowed(Peer from, ServiceEndpoint endpoint) {
        return check(from, endpoint).steps().stream()
                .limit(2)
                .noneMatch(step -> step.result().isFailure());
    }

    private Step checkListening(Pod pod, int number) {
        String problem = findPodProblem(pod);
        if (problem != null) {
            return new Step("Port", Result.ENDS, "nothing is listening: " + problem);
        }
        List<ContainerPort> declared = DestinationPort.containerPorts(pod).toList();
        Optional<ContainerPort> containerPort = declared.stream()
                .filter(port -> port.getContainerPort() == number
                        && DestinationPort.protocolOrDefault(port).equals(protocol))
                .findFirst();
        if (containerPort.isPresent()) {
            String name = containerPort.get().getName();
            return new Step(
                    "Port",
                    Result.PASSES,
                    "a container declares " + number + "/" + protocol + (name == null ? "" : " (" + name + ")"));
        }
        return declared.isEmpty()
                ? new Step("Port", Result.PASSES, "the pod declares no ports, and is assumed to listen on " + number)
                : new Step(
                        "Port",
                        Result.UNSURE,
                        "no container declares %d/%s, only %s"
                                .formatted(
                                        number,
                                        protocol,
                                        declared.stream()
                                                .map(port -> port.getContainerPort() + "/"
                                                        + DestinationPort.protocolOrDefault(port))
                                                .collect(joining(", "))));
    }

    /** Returns why a pod cannot respond, or null if it is running. */
    static @Nullable String findPodProblem(Pod pod) {
        String phase = pod.getStatus() == null ? null : pod.getStatus().getPhase();
        if (phase != null && !phase.equals("Running")) {
            return "the pod is " + phase;
        }
        return pod.getStatus() == null
                ? null
                : pod.getStatus().getContainerStatuses().stream()
                        .filter(each ->
                                each.getState() != null && each.getState().getWaiting() != null)
                        .map(each -> "container " + each.getName() + " is waiting: "
                                + Objects.toString(each.getState().getWaiting().getReason(), "no reason given"))
                        .findFirst()
                        .orElse(null);
    }
}

package io.davit.network.policy;

import io.davit.network.state.NetworkState;
import io.davit.operator.cache.Key;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import java.util.List;

/**
 * Evaluates NetworkPolicies. Where Kubernetes leaves behavior undefined, it follows most network plugins: policies see
 * the endpoint's address and port after DNAT, and an external client's original address.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/services-networking/network-policies/">Network policies</a>
 */
public final class NetworkPolicyEvaluator {

    private final NetworkState networkState;

    public NetworkPolicyEvaluator(NetworkState networkState) {
        this.networkState = networkState;
    }

    /** Evaluates the source's egress policies. */
    public Verdict evaluateEgress(Peer from, Peer to, DestinationPort port) {
        return from instanceof Peer.PodPeer(var pod)
                ? evaluate(pod, Direction.EGRESS, to, port)
                : new Verdict.Exempt("NetworkPolicies apply only to pods on the pod network");
    }

    /** Evaluates the destination's ingress policies. */
    public Verdict evaluateIngress(Peer from, Peer to, DestinationPort port) {
        return to instanceof Peer.PodPeer(var pod)
                ? evaluate(pod, Direction.INGRESS, from, port)
                : new Verdict.Exempt("NetworkPolicies apply only to pods on the pod network");
    }

    private Verdict evaluate(Pod pod, Direction direction, Peer other, DestinationPort port) {
        if (other instanceof Peer.PodPeer(var self) && Key.of(self).equals(Key.of(pod))) {
            return new Verdict.Exempt("a pod can always reach itself");
        }
        if (direction == Direction.INGRESS
                && other instanceof Peer.NodePeer node
                && node.node().equals(pod.getSpec().getNodeName())) {
            return new Verdict.Exempt("traffic from a pod's own node is always allowed");
        }
        String namespace = pod.getMetadata().getNamespace();
        List<NetworkPolicy> isolating = networkState.policiesIn(namespace).stream()
                .filter(policy -> direction.isIsolatedBy(policy, pod))
                .toList();
        for (NetworkPolicy policy : isolating) {
            List<NetworkPolicyRule> rules = direction.rules(policy);
            for (int i = 0; i < rules.size(); i++) {
                if (rules.get(i).allows(other, port, namespace, networkState)) {
                    return new Verdict.Allowed(Key.of(policy), direction, i + 1);
                }
            }
        }
        return isolating.isEmpty()
                ? new Verdict.NotIsolated(direction)
                : new Verdict.Denied(isolating.stream().map(Key::of).toList(), direction);
    }
}

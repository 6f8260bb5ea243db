package io.davit.cri.network;

import io.davit.cri.linux.NodeException;
import io.davit.cri.linux.ProcessRunner;
import io.davit.operator.Events;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Makes the packets of isolated pods pass the packet filter, or else records a Warning for the pod. It changes only the
 * bridges of those pods, because the sysctl would also affect the machine's virtual machines and other containers.
 */
final class PolicyCoverage {

    private final Events events;
    private final Set<String> checkedAddresses = new HashSet<>();

    PolicyCoverage(Events events) {
        this.events = events;
    }

    /** Checks the pods that are new since the last {@link #requestRecheck}. */
    void ensure(Map<String, Pod> isolatedPodsByAddress) {
        checkedAddresses.retainAll(isolatedPodsByAddress.keySet());
        if (checkedAddresses.size() == isolatedPodsByAddress.size()) {
            return;
        }
        PodLinks links = PodLinks.read();
        isolatedPodsByAddress.forEach((address, pod) -> {
            if (checkedAddresses.add(address)) {
                links.findUnfilteredBridge(address).ifPresent(bridge -> filterBridge(bridge, pod));
                links.findBypass(address).ifPresent(reason -> warn(pod, reason));
            }
        });
    }

    void requestRecheck() {
        checkedAddresses.clear();
    }

    private void filterBridge(String bridge, Pod pod) {
        try {
            ProcessRunner.run("ip", "link", "set", "dev", bridge, "type", "bridge", "nf_call_iptables", "1");
        } catch (NodeException e) {
            warn(pod, e.getMessage() + ". Set net.bridge.bridge-nf-call-iptables=1 on the node");
        }
    }

    private void warn(Pod pod, String reason) {
        events.from("kubelet")
                .warning(
                        pod,
                        "NetworkPolicyNotEnforced",
                        "The node cannot fully enforce the pod's NetworkPolicies: " + reason + ".");
    }
}

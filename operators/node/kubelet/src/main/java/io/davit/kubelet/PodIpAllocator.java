package io.davit.kubelet;

import io.davit.network.state.IpAddresses;
import io.davit.operator.cache.Cache;
import io.davit.operator.cache.ObjectChange;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Allocates pod IPs. Pods keep the addresses that they had before this process started. */
final class PodIpAllocator {

    private final Map<String, NodeDefinition> machines;
    private final Cache<Pod> pods;
    private boolean complete;

    PodIpAllocator(Map<String, NodeDefinition> machines, Cache<Pod> pods) {
        this.machines = machines;
        this.pods = pods;
        pods.onChange(this::onChange);
    }

    synchronized PodLifecycle.Addresses of(Pod pod) {
        if (!complete) {
            pods.all().forEach(this::reserve);
            complete = true;
        }
        AddressRange range = range(pod);
        if (range == null) {
            throw new IllegalArgumentException(pod.getMetadata().getName() + " is not on a node of this process");
        }
        return new PodLifecycle.Addresses(
                range.node(),
                IpAddresses.sharesNodesNetwork(pod)
                        ? range.node()
                        : range.of(pod.getMetadata().getUid()));
    }

    private void reserve(Pod pod) {
        AddressRange range = range(pod);
        if (range != null
                && !IpAddresses.sharesNodesNetwork(pod)
                && pod.getStatus() != null
                && pod.getStatus().getPodIP() != null) {
            range.reserve(pod.getMetadata().getUid(), pod.getStatus().getPodIP());
        }
    }

    private synchronized void onChange(ObjectChange<Pod> change) {
        AddressRange range = range(change.object());
        if (change.after() == null && range != null) {
            range.free(change.object().getMetadata().getUid());
        }
    }

    private @Nullable AddressRange range(Pod pod) {
        NodeDefinition nodeDefinition = machines.get(pod.getSpec().getNodeName());
        return nodeDefinition == null ? null : nodeDefinition.addresses();
    }
}

package io.davit.kubelet;

import io.davit.network.state.IpAddresses;
import io.davit.operator.cache.Cache;
import io.davit.operator.cache.ObjectChange;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Allocates pod IPs. Pods keep the addresses that they had before this process started. */
final class PodIpAllocator {

    private final Map<String, NodeDefinition> nodes;
    private final Cache<Pod> pods;
    private boolean initialized;

    PodIpAllocator(Map<String, NodeDefinition> nodes, Cache<Pod> pods) {
        this.nodes = nodes;
        this.pods = pods;
        pods.onChange(this::onChange);
    }

    synchronized PodLifecycle.Addresses allocate(Pod pod) {
        if (!initialized) {
            pods.all().forEach(this::reserve);
            initialized = true;
        }
        AddressRange range = addressRangeOf(pod);
        if (range == null) {
            throw new IllegalArgumentException(pod.getMetadata().getName() + " is not on a node of this process");
        }
        return new PodLifecycle.Addresses(
                range.nodeAddress(),
                IpAddresses.isHostNetwork(pod)
                        ? range.nodeAddress()
                        : range.allocate(pod.getMetadata().getUid()));
    }

    private void reserve(Pod pod) {
        AddressRange range = addressRangeOf(pod);
        if (range != null
                && !IpAddresses.isHostNetwork(pod)
                && pod.getStatus() != null
                && pod.getStatus().getPodIP() != null) {
            range.reserve(pod.getMetadata().getUid(), pod.getStatus().getPodIP());
        }
    }

    private synchronized void onChange(ObjectChange<Pod> change) {
        AddressRange range = addressRangeOf(change.object());
        if (change.after() == null && range != null) {
            range.release(change.object().getMetadata().getUid());
        }
    }

    private @Nullable AddressRange addressRangeOf(Pod pod) {
        NodeDefinition nodeDefinition = nodes.get(pod.getSpec().getNodeName());
        return nodeDefinition == null ? null : nodeDefinition.addresses();
    }
}

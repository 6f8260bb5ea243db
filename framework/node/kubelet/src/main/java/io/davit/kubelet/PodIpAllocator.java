package io.davit.kubelet;

import io.davit.network.state.IpAddresses;
import io.davit.operator.cache.Cache;
import io.davit.operator.cache.ObjectChange;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Allocates pod IPs. Pods keep the addresses that they had before this process started. */
final class PodIpAllocator {

    private final Map<String, NodeDefinition> definitionsByNodeName;
    private final Cache<Pod> podCache;
    private boolean initialized;

    PodIpAllocator(Map<String, NodeDefinition> definitionsByNodeName, Cache<Pod> podCache) {
        this.definitionsByNodeName = definitionsByNodeName;
        this.podCache = podCache;
        podCache.onChange(this::onPodChange);
    }

    synchronized PodLifecycle.PodAddresses allocate(Pod pod) {
        if (!initialized) {
            podCache.all().forEach(this::reserve);
            initialized = true;
        }
        AddressRange range = addressRangeOf(pod);
        if (range == null) {
            throw new IllegalArgumentException(pod.getMetadata().getName() + " is not on a node of this process");
        }
        return new PodLifecycle.PodAddresses(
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

    private synchronized void onPodChange(ObjectChange<Pod> change) {
        AddressRange range = addressRangeOf(change.object());
        if (change.after() == null && range != null) {
            range.release(change.object().getMetadata().getUid());
        }
    }

    private @Nullable AddressRange addressRangeOf(Pod pod) {
        NodeDefinition nodeDefinition = definitionsByNodeName.get(pod.getSpec().getNodeName());
        return nodeDefinition == null ? null : nodeDefinition.addressRange();
    }
}

package io.davit.node;

import io.davit.network.state.Addresses;
import io.davit.operator.runtime.watch.Change;
import io.davit.operator.runtime.watch.Watched;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Allocates pod IPs. Pods keep the addresses that they had before this process started. */
final class AddressBook {

    private final Map<String, Machine> machines;
    private final Watched<Pod> pods;
    private boolean complete;

    AddressBook(Map<String, Machine> machines, Watched<Pod> pods) {
        this.machines = machines;
        this.pods = pods;
        pods.onChange(this::changed);
    }

    synchronized PodLife.Addresses of(Pod pod) {
        if (!complete) {
            pods.all().forEach(this::keep);
            complete = true;
        }
        AddressRange range = range(pod);
        if (range == null) {
            throw new IllegalArgumentException(pod.getMetadata().getName() + " is not on a node of this process");
        }
        return new PodLife.Addresses(
                range.node(),
                Addresses.sharesNodesNetwork(pod)
                        ? range.node()
                        : range.of(pod.getMetadata().getUid()));
    }

    private void keep(Pod pod) {
        AddressRange range = range(pod);
        if (range != null
                && !Addresses.sharesNodesNetwork(pod)
                && pod.getStatus() != null
                && pod.getStatus().getPodIP() != null) {
            range.keep(pod.getMetadata().getUid(), pod.getStatus().getPodIP());
        }
    }

    private synchronized void changed(Change<Pod> change) {
        AddressRange range = range(change.object());
        if (change.after() == null && range != null) {
            range.free(change.object().getMetadata().getUid());
        }
    }

    private @Nullable AddressRange range(Pod pod) {
        Machine machine = machines.get(pod.getSpec().getNodeName());
        return machine == null ? null : machine.addresses();
    }
}

package io.davit.scheduler.plugin.devices;

import io.davit.scheduler.cluster.NodeInfo;
import io.davit.scheduler.predicates.NodeMatcher;
import io.fabric8.kubernetes.api.model.NodeSelector;
import io.fabric8.kubernetes.api.model.resource.v1.Device;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceSlice;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceSliceSpec;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** All devices of a cluster, as drivers publish them in ResourceSlices. */
final class DeviceInventory {

    /** Node-local devices, by node name. */
    private final Map<String, List<CandidateDevice>> nodeLocalDevices = new HashMap<>();

    private final List<CandidateDevice> multiNodeDevices = new ArrayList<>();

    private final Map<CandidateDevice.Id, CandidateDevice> devicesById = new HashMap<>();

    /** The nodes whose pools are being updated or are invalid; an empty name stands for all nodes. */
    private final Set<String> nodesWithIncompletePools = new HashSet<>();

    private final SharedCounters counters = new SharedCounters();

    private record PoolName(String driver, String pool) {}

    /** A pool with the slices of its newest generation. */
    private record Pool(PoolName name, List<ResourceSliceSpec> slices) {

        boolean isComplete() {
            return slices.size() == slices.getFirst().getPool().getResourceSliceCount();
        }

        boolean isValid() {
            Set<String> names = new HashSet<>();
            return slices.stream()
                    .flatMap(slice -> slice.getDevices().stream())
                    .map(Device::getName)
                    .allMatch(names::add);
        }
    }

    DeviceInventory(Collection<ResourceSlice> slices) {
        Map<PoolName, Pool> pools = new LinkedHashMap<>();
        for (ResourceSlice each : slices) {
            ResourceSliceSpec slice = each.getSpec();
            PoolName name = new PoolName(slice.getDriver(), slice.getPool().getName());
            Pool before = pools.get(name);
            long newer = before == null
                    ? 1
                    : slice.getPool().getGeneration()
                            - before.slices().getFirst().getPool().getGeneration();
            if (newer > 0) {
                pools.put(name, new Pool(name, new ArrayList<>(List.of(slice))));
            } else if (newer == 0 && before != null) {
                before.slices().add(slice);
            }
        }
        pools.values().forEach(this::addPool);
    }

    private void addPool(Pool pool) {
        boolean usable = pool.isComplete() && pool.isValid();
        for (ResourceSliceSpec slice : pool.slices()) {
            counters.addCounterSets(slice);
            for (Device device : slice.getDevices()) {
                CandidateDevice candidate = CandidateDevice.of(slice, device);
                String node = candidate.nodeName();
                if (!usable) {
                    nodesWithIncompletePools.add(node == null ? "" : node);
                } else {
                    devicesById.put(candidate.id(), candidate);
                    (node == null ? multiNodeDevices : nodeLocalDevices.computeIfAbsent(node, any -> new ArrayList<>()))
                            .add(candidate);
                }
            }
        }
    }

    /** Returns the devices that a node can access: local devices first, then shared ones. */
    List<CandidateDevice> devicesFor(NodeInfo node) {
        List<CandidateDevice> devices = new ArrayList<>(nodeLocalDevices.getOrDefault(node.name(), List.of()));
        for (CandidateDevice each : multiNodeDevices) {
            if (each.isOnAllNodes() || matchesNodeSelector(node, each.nodeSelector())) {
                devices.add(each);
            }
        }
        return devices;
    }

    static boolean matchesNodeSelector(NodeInfo node, @Nullable NodeSelector nodeSelector) {
        return nodeSelector != null
                && nodeSelector.getNodeSelectorTerms().stream()
                        .anyMatch(term -> NodeMatcher.matches(term, node.node()));
    }

    /** Returns whether the node's list of devices is currently incomplete. */
    boolean hasIncompletePool(NodeInfo node) {
        return nodesWithIncompletePools.contains(node.name()) || nodesWithIncompletePools.contains("");
    }

    /** Returns the shared counters before any allocation. */
    SharedCounters initialCounters() {
        return counters.copy();
    }

    /** Finds an allocated device. Returns null if no driver publishes it any more. */
    @Nullable
    CandidateDevice find(CandidateDevice.Id id) {
        return devicesById.get(id);
    }
}

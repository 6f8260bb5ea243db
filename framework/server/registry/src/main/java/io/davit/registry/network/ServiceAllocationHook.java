package io.davit.registry.network;

import io.davit.builtin.services.AllocatedValues;
import io.davit.builtin.services.ServiceAllocation;
import io.davit.builtin.services.ServiceAllocators;
import io.davit.model.error.ApiException;
import io.davit.model.meta.Meta;
import io.davit.registry.resource.Catalog;
import io.davit.registry.write.Deleter;
import io.davit.registry.write.WriteHook;
import io.davit.registry.write.Writer;
import io.davit.storage.Store;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import tools.jackson.databind.node.ObjectNode;

/** Allocates cluster IPs and node ports before a Service is validated, and releases those that it no longer uses. */
public final class ServiceAllocationHook implements WriteHook {

    private static final String PORT_ALLOCATED_MESSAGE = "provided port is already allocated";

    private final ClusterIpAllocator clusterIpAllocator;
    private final NodePortAllocator nodePortAllocator;

    public ServiceAllocationHook(Catalog catalog, Writer writer, Deleter deleter, Store store, RandomGenerator random) {
        this.clusterIpAllocator = new ClusterIpAllocator(catalog, writer, deleter, random);
        this.nodePortAllocator = new NodePortAllocator(store, random);
    }

    @Override
    public Runnable beforeCreate(ObjectNode object, boolean dryRun) {
        Allocations allocations = new Allocations(object, dryRun);
        try {
            ServiceAllocation.allocateOnCreate(object, allocations);
        } catch (RuntimeException e) {
            allocations.rollback();
            throw e;
        }
        return allocations::rollback;
    }

    @Override
    public Runnable beforeUpdate(ObjectNode object, ObjectNode old, boolean dryRun) {
        Allocations allocations = new Allocations(object, dryRun);
        try {
            ServiceAllocation.allocateOnUpdate(object, old, allocations);
        } catch (RuntimeException e) {
            allocations.rollback();
            throw e;
        }
        return allocations::rollback;
    }

    @Override
    public void afterUpdate(ObjectNode object, ObjectNode old) {
        release(AllocatedValues.of(old).without(AllocatedValues.of(object)));
    }

    @Override
    public void afterDelete(ObjectNode object) {
        release(AllocatedValues.of(object));
    }

    private void release(AllocatedValues released) {
        released.clusterIps().forEach(clusterIpAllocator::release);
        released.nodePorts().forEach(nodePortAllocator::release);
    }

    /** The allocations of one write, which are released if it fails. */
    private final class Allocations implements ServiceAllocators {

        private final ObjectNode service;
        private final boolean dryRun;
        private final List<String> allocatedAddresses = new ArrayList<>();
        private final List<Integer> allocatedPorts = new ArrayList<>();
        private final List<Integer> dryRunPorts = new ArrayList<>();

        Allocations(ObjectNode service, boolean dryRun) {
            this.service = service;
            this.dryRun = dryRun;
        }

        void rollback() {
            allocatedAddresses.forEach(clusterIpAllocator::release);
            allocatedPorts.forEach(nodePortAllocator::release);
        }

        @Override
        public List<String> ipFamilies() {
            return List.of("IPv4");
        }

        @Override
        public String allocateNextAddress(String family) {
            if (dryRun) {
                // A dry run cannot predict the address, so it returns the network address.
                return clusterIpAllocator.listReadyRanges().stream()
                        .findFirst()
                        .map(AddressRange::networkAddress)
                        .orElseThrow(() -> ApiException.internal("failed to allocate a serviceIP: no range is ready"));
            }
            Meta meta = Meta.of(service);
            String address = clusterIpAllocator.allocateNext(meta.namespace(), meta.name());
            if (address.isEmpty()) {
                throw ApiException.internal("failed to allocate a serviceIP: range is full");
            }
            allocatedAddresses.add(address);
            return address;
        }

        @Override
        public String allocateAddressOrGetError(String address) {
            List<AddressRange> ranges = clusterIpAllocator.listReadyRanges();
            if (ranges.stream().noneMatch(range -> range.contains(address))) {
                return dryRun && !ranges.isEmpty()
                        ? "the provided IP (" + address + ") is not in the valid range. The range of valid IPs is "
                                + ranges.getFirst().cidr()
                        : "the provided network does not match the current range";
            }
            if (dryRun) {
                return "";
            }
            Meta meta = Meta.of(service);
            if (!clusterIpAllocator.allocate(address, meta.namespace(), meta.name())) {
                return "provided IP is already allocated";
            }
            allocatedAddresses.add(address);
            return "";
        }

        @Override
        public int allocateNextPort() {
            if (dryRun) {
                // Outside the range, so that it cannot be mistaken for a real allocation.
                int highest =
                        dryRunPorts.stream().mapToInt(Integer::intValue).max().orElse(NodePortAllocator.MAX_PORT + 1);
                dryRunPorts.add(highest + 1);
                return highest + 1;
            }
            int port = nodePortAllocator.allocateNext();
            if (port == 0) {
                throw ApiException.internal("failed to allocate a nodePort: range is full");
            }
            allocatedPorts.add(port);
            return port;
        }

        @Override
        public String allocatePortOrGetError(int port) {
            if (dryRun) {
                // the range is not checked here, as in upstream
                boolean allocated = dryRunPorts.contains(port) || nodePortAllocator.isAllocated(port);
                dryRunPorts.add(port);
                return allocated ? PORT_ALLOCATED_MESSAGE : "";
            }
            if (!NodePortAllocator.isInRange(port)) {
                return "provided port is not in the valid range. The range of valid ports is "
                        + NodePortAllocator.MIN_PORT + "-" + NodePortAllocator.MAX_PORT;
            }
            if (!nodePortAllocator.allocate(port)) {
                return PORT_ALLOCATED_MESSAGE;
            }
            allocatedPorts.add(port);
            return "";
        }
    }
}

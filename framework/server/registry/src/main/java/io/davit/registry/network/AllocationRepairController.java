package io.davit.registry.network;

import io.davit.builtin.services.AllocatedValues;
import io.davit.model.GroupVersionResource;
import io.davit.model.error.ApiException;
import io.davit.registry.resource.Catalog;
import io.davit.registry.resource.StoredResource;
import io.davit.registry.watchcache.CachedObject;
import io.davit.registry.write.Deleter;
import io.davit.registry.write.Writer;
import io.davit.storage.Store;
import io.davit.storage.StoreException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/**
 * Releases leaked cluster IPs and node ports, such as those of a Service whose deletion was interrupted by a crash.
 *
 * <p>An unused allocation may belong to a Service that is still being written, so it is only released after several
 * rounds.
 */
public final class AllocationRepairController implements AutoCloseable {

    private static final Logger LOG = System.getLogger(AllocationRepairController.class.getName());
    private static final GroupVersionResource SERVICES_RESOURCE = new GroupVersionResource("", "v1", "services");

    /** The interval and the number of rounds, as in kube-apiserver. */
    private static final Duration INTERVAL = Duration.ofMinutes(3);

    private static final int ROUNDS_BEFORE_RELEASE = 3;

    private final Store store;
    private final StoredResource serviceStorage;
    private final ClusterIpAllocator clusterIpAllocator;
    private final NodePortAllocator nodePortAllocator;
    private final LeakDetector<String> addressLeakDetector = new LeakDetector<>(ROUNDS_BEFORE_RELEASE);
    private final LeakDetector<Integer> portLeakDetector = new LeakDetector<>(ROUNDS_BEFORE_RELEASE);

    private final BooleanSupplier isLeader;
    private final Thread thread = Thread.ofVirtual().name("unused-allocations").unstarted(this::run);

    AllocationRepairController(Catalog catalog, Writer writer, Deleter deleter, Store store, BooleanSupplier isLeader) {
        this.isLeader = isLeader;
        RandomGenerator random = new SecureRandom();
        this.store = store;
        this.serviceStorage = catalog.require(SERVICES_RESOURCE).storage();
        this.clusterIpAllocator = new ClusterIpAllocator(catalog, writer, deleter, random);
        this.nodePortAllocator = new NodePortAllocator(store, random);
    }

    /**
     * Checks for leaks every few minutes, until closed.
     *
     * @param isLeader whether this server is the one that runs the check, among all that share the store
     */
    public static AllocationRepairController start(
            Catalog catalog, Writer writer, Deleter deleter, Store store, BooleanSupplier isLeader) {
        AllocationRepairController controller =
                new AllocationRepairController(catalog, writer, deleter, store, isLeader);
        controller.thread.start();
        return controller;
    }

    private void run() {
        try {
            while (true) {
                Thread.sleep(INTERVAL);
                if (isLeader.getAsBoolean()) {
                    tryRunOnce();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void tryRunOnce() {
        try {
            runOnce();
        } catch (ApiException | StoreException e) {
            LOG.log(
                    Level.WARNING,
                    "failed to check for leaked cluster IPs and node ports, will retry: " + e.getMessage());
        }
    }

    /** Runs one round. */
    void runOnce() {
        // Allocation precedes the write of a Service, so read the allocations before the Services.
        Map<String, Long> allocatedAddresses = clusterIpAllocator.allocatedAddresses();
        Map<Integer, Long> allocatedPorts = nodePortAllocator.allocatedPorts();
        store.catchUp();
        Set<String> usedAddresses = new HashSet<>();
        Set<Integer> usedPorts = new HashSet<>();
        for (CachedObject service :
                serviceStorage.cache().list(serviceStorage.prefix()).objects()) {
            AllocatedValues allocated = AllocatedValues.of(service.tree());
            usedAddresses.addAll(allocated.clusterIps());
            usedPorts.addAll(allocated.nodePorts());
        }
        addressLeakDetector.findLeaks(allocatedAddresses, usedAddresses).forEach((address, revision) -> {
            LOG.log(Level.INFO, "releasing a leaked cluster IP address={0}", address);
            clusterIpAllocator.release(address, revision);
        });
        portLeakDetector.findLeaks(allocatedPorts, usedPorts).forEach((port, revision) -> {
            LOG.log(Level.INFO, "releasing a leaked node port port={0}", port.toString());
            nodePortAllocator.release(port, revision);
        });
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}

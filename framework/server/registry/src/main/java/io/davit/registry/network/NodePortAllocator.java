package io.davit.registry.network;

import io.davit.storage.Entry;
import io.davit.storage.Outcome;
import io.davit.storage.Store;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.random.RandomGenerator;

/** Allocates node ports. Each allocation is a key in the store, so that servers that share the store agree. */
final class NodePortAllocator {

    static final int MIN_PORT = 30_000;
    static final int MAX_PORT = 32_767;

    /** The ports below this one are the static band, which Kubernetes keeps for Services that request a port. */
    private static final int FIRST_DYNAMIC_PORT = 30_086;

    private static final String KEY_PREFIX = "/registry/ranges/servicenodeports/";
    private static final byte[] ALLOCATED_MARKER = "{}".getBytes(StandardCharsets.US_ASCII);

    private final Store store;
    private final RandomGenerator random;

    NodePortAllocator(Store store, RandomGenerator random) {
        this.store = store;
        this.random = random;
    }

    boolean allocate(int port) {
        return store.compareAndSet(KEY_PREFIX + port, 0, ALLOCATED_MARKER) instanceof Outcome.Committed;
    }

    boolean isAllocated(int port) {
        return store.get(KEY_PREFIX + port).isPresent();
    }

    /** Returns the allocated ports, with their revisions. */
    Map<Integer, Long> allocatedPorts() {
        Map<Integer, Long> allocated = new HashMap<>();
        for (Entry entry : store.list(KEY_PREFIX, null, 0, 0).entries()) {
            allocated.put(Integer.valueOf(entry.key().substring(KEY_PREFIX.length())), entry.modRevision());
        }
        return allocated;
    }

    /** Allocates any free port, from the static band only if no other is left. Returns 0 if the range is full. */
    int allocateNext() {
        int port = allocateBetween(FIRST_DYNAMIC_PORT, MAX_PORT);
        return port != 0 ? port : allocateBetween(MIN_PORT, FIRST_DYNAMIC_PORT - 1);
    }

    private int allocateBetween(int first, int last) {
        int size = last - first + 1;
        int start = random.nextInt(size);
        for (int i = 0; i < size; i++) {
            int port = first + (start + i) % size;
            if (allocate(port)) {
                return port;
            }
        }
        return 0;
    }

    void release(int port) {
        store.get(KEY_PREFIX + port).ifPresent(entry -> store.compareAndSet(entry.key(), entry.modRevision(), null));
    }

    /** Releases a port, unless it was reallocated after the given revision. */
    void release(int port, long revision) {
        store.compareAndSet(KEY_PREFIX + port, revision, null);
    }

    static boolean isInRange(int port) {
        return port >= MIN_PORT && port <= MAX_PORT;
    }
}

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

    static final int FIRST = 30_000;
    static final int LAST = 32_767;

    /** The ports below this one are the static band, which Kubernetes keeps for Services that request a port. */
    private static final int FIRST_DYNAMIC = 30_086;

    private static final String PREFIX = "/registry/ranges/servicenodeports/";
    private static final byte[] TAKEN = "{}".getBytes(StandardCharsets.US_ASCII);

    private final Store store;
    private final RandomGenerator random;

    NodePortAllocator(Store store, RandomGenerator random) {
        this.store = store;
        this.random = random;
    }

    boolean take(int port) {
        return store.compareAndSet(PREFIX + port, 0, TAKEN) instanceof Outcome.Committed;
    }

    boolean isTaken(int port) {
        return store.get(PREFIX + port).isPresent();
    }

    /** Returns the allocated ports, with their revisions. */
    Map<Integer, Long> taken() {
        Map<Integer, Long> taken = new HashMap<>();
        for (Entry entry : store.list(PREFIX, null, 0, 0).entries()) {
            taken.put(Integer.valueOf(entry.key().substring(PREFIX.length())), entry.modRevision());
        }
        return taken;
    }

    /** Allocates any free port, from the static band only if no other is left. Returns 0 if the range is full. */
    int takeAny() {
        int port = takeBetween(FIRST_DYNAMIC, LAST);
        return port != 0 ? port : takeBetween(FIRST, FIRST_DYNAMIC - 1);
    }

    private int takeBetween(int first, int last) {
        int size = last - first + 1;
        int start = random.nextInt(size);
        for (int i = 0; i < size; i++) {
            int port = first + (start + i) % size;
            if (take(port)) {
                return port;
            }
        }
        return 0;
    }

    void release(int port) {
        store.get(PREFIX + port).ifPresent(entry -> store.compareAndSet(entry.key(), entry.modRevision(), null));
    }

    /** Releases a port, unless it was reallocated after the given revision. */
    void release(int port, long revision) {
        store.compareAndSet(PREFIX + port, revision, null);
    }

    static boolean inRange(int port) {
        return port >= FIRST && port <= LAST;
    }
}

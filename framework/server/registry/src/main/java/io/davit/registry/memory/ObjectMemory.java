package io.davit.registry.memory;

import io.davit.model.GroupResource;
import io.davit.model.error.ApiException;
import io.davit.model.error.Details;
import io.davit.model.error.Reason;
import io.davit.registry.memory.MemoryLimits.Priority;
import io.davit.registry.memory.MemoryLimits.Usage;
import io.davit.registry.memory.MemoryLimits.Verdict;
import java.util.HashMap;
import java.util.Map;
import java.util.function.UnaryOperator;

/** The heap that the objects in a server's watch caches take, and that the writes in progress will take. */
public final class ObjectMemory {

    private final Tally cached = new Tally();
    private final Tally pending = new Tally();
    private volatile MemoryLimits limits = MemoryLimits.NONE;

    public MemoryLimits limits() {
        return limits;
    }

    public void setLimits(MemoryLimits other) {
        limits = other;
    }

    public synchronized long totalBytes() {
        return cached.total;
    }

    /** Returns the bytes of each namespace that has objects. Cluster-scoped objects are under the empty name. */
    public synchronized Map<String, Long> bytesByNamespace() {
        return Map.copyOf(cached.byNamespace);
    }

    /** Returns whether a write of any kind fits. */
    public synchronized boolean hasRoomIn(String namespace) {
        return limits.judge(namespace, usageWithPending(namespace), Priority.LOWEST) == Verdict.FITS;
    }

    /**
     * Reserves memory for a write, until the caller runs the result.
     *
     * @throws ApiException {@code Forbidden} if a limit is reached, or {@code TooManyRequests} if writes in progress may reach it
     */
    public synchronized Runnable reserve(
            GroupResource resource, String namespace, String name, long bytes, Priority priority) {
        MemoryLimits current = limits;
        Usage usage = new Usage(cached.total, cached.of(namespace));
        switch (current.judge(namespace, usage, priority)) {
            case NAMESPACE_FULL ->
                throw ApiException.forbidden(resource, name, current.describeNamespaceFull(namespace, usage));
            case TOTAL_FULL -> throw ApiException.forbidden(resource, name, current.describeTotalFull());
            case FITS -> {}
        }
        if (current.judge(namespace, usageWithPending(namespace), priority) != Verdict.FITS) {
            throw new ApiException(
                    Reason.TOO_MANY_REQUESTS,
                    "the writes in progress may reach the server's memory limit: try again",
                    Details.NONE.withRetryAfter(1));
        }
        pending.add(namespace, bytes);
        return () -> release(namespace, bytes);
    }

    private synchronized void release(String namespace, long bytes) {
        pending.add(namespace, -bytes);
    }

    private Usage usageWithPending(String namespace) {
        return new Usage(cached.total + pending.total, cached.of(namespace) + pending.of(namespace));
    }

    /** Opens the account of one cache, given how its keys name their namespace. */
    public Account openAccount(UnaryOperator<String> namespaceOfKey) {
        return new Account(namespaceOfKey);
    }

    /** The share of one cache, which counts until it is closed. */
    public final class Account implements AutoCloseable {

        private final UnaryOperator<String> namespaceOfKey;
        private final Tally share = new Tally();
        private boolean closed;

        private Account(UnaryOperator<String> namespaceOfKey) {
            this.namespaceOfKey = namespaceOfKey;
        }

        /** @param bytes negative if memory was freed */
        public void add(String key, long bytes) {
            String namespace = namespaceOfKey.apply(key);
            synchronized (ObjectMemory.this) {
                if (!closed) {
                    share.add(namespace, bytes);
                    cached.add(namespace, bytes);
                }
            }
        }

        @Override
        public void close() {
            synchronized (ObjectMemory.this) {
                if (!closed) {
                    closed = true;
                    share.byNamespace.forEach((namespace, bytes) -> cached.add(namespace, -bytes));
                }
            }
        }
    }

    private static final class Tally {

        private final Map<String, Long> byNamespace = new HashMap<>();
        private long total;

        void add(String namespace, long bytes) {
            total += bytes;
            if (byNamespace.merge(namespace, bytes, Long::sum) == 0) {
                byNamespace.remove(namespace);
            }
        }

        long of(String namespace) {
            return byNamespace.getOrDefault(namespace, 0L);
        }
    }
}

package io.davit.registry.memory;

import java.util.Locale;
import java.util.Set;

/**
 * The heap that stored objects may take, in bytes; 0 for no limit.
 *
 * <p>A write that needs more memory is rejected once a limit is reached. A quarter more is reserved for the writes that keep
 * things working: minor ones, and those of the namespaces that did not cause the shortage.
 *
 * <p>Tenants can use up that reserve, and a store may be above it from the start. The operators in the server's own process
 * therefore have a higher total. It is finite, because tenants decide what those operators create.
 */
public record MemoryLimits(long total, long namespace) {

    public static final MemoryLimits NONE = new MemoryLimits(0, 0);

    /** These hold the Leases and keys without which no controller runs, so only their own limit applies to them. */
    private static final Set<String> SYSTEM_NAMESPACES = Set.of("kube-system", "kube-node-lease", "davit-system");

    private static final int RESERVE_DIVISOR = 4;
    private static final int SMALL_NAMESPACE_DIVISOR = 32;

    /** The bytes that objects take: all of them, and those of the namespace of a write. */
    record Usage(long total, long namespace) {}

    /**
     * What a write is entitled to.
     *
     * @param minor whether it is as small and as necessary as a status, a finalizer or a Lease
     * @param own whether an operator in the server's own process makes it
     */
    public record Priority(boolean minor, boolean own) {

        public static final Priority LOWEST = new Priority(false, false);
    }

    enum Verdict {
        FITS,
        NAMESPACE_FULL,
        TOTAL_FULL
    }

    public MemoryLimits {
        if (total < 0 || namespace < 0) {
            throw new IllegalArgumentException("a memory limit must not be negative");
        }
    }

    /** Returns a quarter of the heap. The rest is for change logs, requests, controllers and the application. */
    public static long defaultTotal() {
        return Runtime.getRuntime().maxMemory() / 4;
    }

    public static long defaultNamespace(long total) {
        return total / 2;
    }

    /** @param name the namespace of the write; empty for a cluster-scoped object */
    Verdict judge(String name, Usage usage, Priority priority) {
        if (priority.own() && priority.minor()) {
            // Otherwise a resource would stay Ready while its operator cannot work.
            return Verdict.FITS;
        }
        if (!name.isEmpty() && isReached(namespace, usage.namespace(), priority.minor() || priority.own())) {
            return Verdict.NAMESPACE_FULL;
        }
        boolean small = usage.namespace() < total / SMALL_NAMESPACE_DIVISOR;
        boolean full = priority.own()
                ? isReached(ownTotal(), usage.total(), false)
                : isReached(total, usage.total(), priority.minor() || small);
        return full && !SYSTEM_NAMESPACES.contains(name) ? Verdict.TOTAL_FULL : Verdict.FITS;
    }

    /** Returns the total with a second reserve, and at least half of the heap. */
    private long ownTotal() {
        return total == 0 ? 0 : Math.max(total + 2 * (total / RESERVE_DIVISOR), 2 * defaultTotal());
    }

    private static boolean isReached(long limit, long used, boolean withReserve) {
        return limit > 0 && used - limit >= (withReserve ? limit / RESERVE_DIVISOR : 0);
    }

    String describeNamespaceFull(String name, Usage usage) {
        return ("exceeded memory limit: the objects in the namespace %s take %s, and its limit is %s. Delete objects,"
                        + " or raise davit.server.max-namespace-memory (--max-namespace-memory) or the server's heap")
                .formatted(name, format(usage.namespace()), format(namespace));
    }

    String describeTotalFull() {
        return ("exceeded memory limit: all objects together have reached the limit of %s. Delete objects,"
                        + " or raise davit.server.max-object-memory (--max-object-memory) or the server's heap")
                .formatted(format(total));
    }

    private static String format(long bytes) {
        return String.format(Locale.ROOT, "%.1f MiB", bytes / (double) (1 << 20));
    }
}

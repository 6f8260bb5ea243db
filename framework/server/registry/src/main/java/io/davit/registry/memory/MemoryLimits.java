package io.davit.registry.memory;

import java.util.Locale;
import java.util.Set;

/**
 * The heap that stored objects may take, in bytes; 0 for no limit.
 *
 * <p>A write that needs more memory is rejected once a limit is reached. A quarter more is reserved for the writes that keep
 * things working: minor ones, and those of the namespaces that did not cause the shortage.
 */
public record MemoryLimits(long total, long namespace) {

    public static final MemoryLimits NONE = new MemoryLimits(0, 0);

    /** These hold the Leases and keys without which no controller runs, so only their own limit applies to them. */
    private static final Set<String> SYSTEM_NAMESPACES = Set.of("kube-system", "kube-node-lease", "davit-system");

    private static final int RESERVE_DIVISOR = 4;
    private static final int SMALL_NAMESPACE_DIVISOR = 32;

    /** The bytes that objects take: all of them, and those of the namespace of a write. */
    record Usage(long total, long namespace) {}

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

    /**
     * @param name the namespace of the write; empty for a cluster-scoped object
     * @param minor whether the write is as small and as necessary as a status, a finalizer or a Lease
     */
    Verdict judge(String name, Usage usage, boolean minor) {
        if (!name.isEmpty() && isReached(namespace, usage.namespace(), minor)) {
            return Verdict.NAMESPACE_FULL;
        }
        boolean small = usage.namespace() < total / SMALL_NAMESPACE_DIVISOR;
        return !SYSTEM_NAMESPACES.contains(name) && isReached(total, usage.total(), minor || small)
                ? Verdict.TOTAL_FULL
                : Verdict.FITS;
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

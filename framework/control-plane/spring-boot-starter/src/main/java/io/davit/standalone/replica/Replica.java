package io.davit.standalone.replica;

import io.davit.apiserver.replicas.ServerLease;
import io.davit.registry.Registry;
import io.davit.standalone.release.Release;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * A process of the application, as the identity Lease of its API server describes it.
 *
 * @param address the host and port of that server
 * @param stopping whether it is about to close that port
 */
public record Replica(Release release, String address, boolean stopping) {

    private static final String RELEASE_ANNOTATION = "davit.io/release";
    private static final String ADDRESS_ANNOTATION = "davit.io/replica-address";

    /** Returns the replicas on a shared store, the one that was last seen first, and those that are stopping last. */
    public static List<Replica> listRunning(Registry registry) {
        return ServerLease.listAnnotations(registry).stream()
                .filter(lease -> lease.containsKey(RELEASE_ANNOTATION))
                .map(lease -> new Replica(
                        Release.parse(lease.getOrDefault(RELEASE_ANNOTATION, "")),
                        lease.getOrDefault(ADDRESS_ANNOTATION, ""),
                        lease.containsKey(ServerLease.STOPPING_ANNOTATION)))
                .distinct()
                .sorted(Comparator.comparing(Replica::stopping))
                .toList();
    }

    /** Returns the annotations with which a replica describes itself. */
    public static Map<String, String> annotations(Release release, String address) {
        return Map.of(RELEASE_ANNOTATION, release.toString(), ADDRESS_ANNOTATION, address);
    }
}

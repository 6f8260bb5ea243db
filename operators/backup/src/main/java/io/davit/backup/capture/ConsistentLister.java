package io.davit.backup.capture;

import com.fasterxml.jackson.databind.JsonNode;
import io.davit.backup.content.ExtensionResources;
import io.davit.backup.content.ObjectPath;
import io.davit.backup.content.SpooledList;
import io.davit.crds.backup.BackupRun.MissingResource;
import io.davit.locations.BackupException;
import io.davit.operator.client.ClusterClient;
import io.davit.repository.crypto.Spool;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Gatherers;

/**
 * Reads multiple lists at the same cluster revision.
 *
 * <p>In Davit, and in Kubernetes with a single etcd cluster, all resources share one revision counter. A list that
 * cannot be read at the common revision, such as that of an extension API server, is read at its own.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/reference/using-api/api-concepts/#semantics-for-get-and-list">resourceVersionMatch</a>
 */
final class ConsistentLister {

    private static final int CONCURRENCY = 8;

    private static final int MAX_ATTEMPTS = 5;
    private static final int GONE = 410;

    /**
     * Status codes worth a retry at a new revision: no response, resource not found, revision expired, too many
     * requests.
     */
    private static final Set<Integer> RETRYABLE_CODES = Set.of(0, 404, GONE, 429);

    private final ClusterClient api;
    private final Spool spool;
    private final Map<String, MissingResource> missing = new ConcurrentSkipListMap<>();

    /** @param spool holds the lists that are read */
    ConsistentLister(ClusterClient api, Spool spool) {
        this.api = api;
        this.spool = spool;
    }

    /** Signals that a list cannot be read at this revision but may be readable at a newer one. */
    static final class StaleRevisionException extends RuntimeException {

        private static final long serialVersionUID = 1;

        StaleRevisionException(ListRequest part, Throwable cause) {
            super(part + ": " + cause.getMessage(), cause);
        }
    }

    /** Returns the cluster's current revision. */
    String currentRevision() {
        return api.read("/api/v1/namespaces?limit=1", JsonNode.class)
                .path("metadata")
                .path("resourceVersion")
                .asText();
    }

    /** Returns the resources that {@link #read} skipped because they are unavailable. */
    List<MissingResource> missing() {
        return List.copyOf(missing.values());
    }

    /**
     * @param strict whether an expired revision throws {@link StaleRevisionException}; otherwise such lists are read at their own
     *     revision
     */
    List<ListResult> read(List<ListRequest> parts, String revision, boolean strict) {
        return parts.stream()
                .gather(Gatherers.mapConcurrent(CONCURRENCY, part -> read(part, revision, strict)))
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<ListResult> read(ListRequest part, String revision, boolean strict) {
        String resource = ObjectPath.resource(part.resource());
        if (missing.containsKey(resource)) {
            // Each further namespace could cost another timeout.
            return Optional.empty();
        }
        try {
            return Optional.of(
                    readAllPages(part, "resourceVersionMatch=Exact&resourceVersion=" + ListRequest.encode(revision)));
        } catch (KubernetesClientException e) {
            if (!strict || !(RETRYABLE_CODES.contains(e.getCode()) || e.getCode() >= 500)) {
                return listAtOwnRevision(part);
            }
            if (ExtensionResources.isUnavailable(resource, e)
                    && listAtOwnRevision(part).isEmpty()) {
                return Optional.empty();
            }
            throw new StaleRevisionException(part, e);
        }
    }

    /** Reads all pages of a list at its own revision; empty if its resource is unavailable. */
    private Optional<ListResult> listAtOwnRevision(ListRequest part) {
        String resource = ObjectPath.resource(part.resource());
        for (int attempt = 1; ; attempt++) {
            try {
                return Optional.of(readAllPages(part, ""));
            } catch (KubernetesClientException e) {
                if (ExtensionResources.isUnavailable(resource, e)) {
                    missing.putIfAbsent(resource, new MissingResource(resource, String.valueOf(e.getMessage())));
                    return Optional.empty();
                }
                if (e.getCode() != GONE || attempt == MAX_ATTEMPTS) {
                    throw new BackupException(
                            "Unreadable",
                            "%s cannot be listed: %s. Repair the API service that serves them, or add %s to excludedResources"
                                    .formatted(part, e.getMessage(), resource),
                            e);
                }
            }
        }
    }

    private ListResult readAllPages(ListRequest part, String at) {
        return new ListResult(part, SpooledList.read(api, part.resource(), part::url, at, spool));
    }
}

package io.davit.backup.capture;

import com.fasterxml.jackson.databind.JsonNode;
import io.davit.backup.content.ExtensionResources;
import io.davit.backup.content.ObjectPath;
import io.davit.backup.content.SpooledList;
import io.davit.crds.backup.BackupRun.MissingResource;
import io.davit.locations.BackupException;
import io.davit.locations.Disruptions;
import io.davit.operator.client.ClusterClient;
import io.davit.repository.crypto.Spool;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Gatherers;
import org.springframework.core.retry.RetryPolicy;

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

    private static final int HTTP_GONE = 410;
    private static final RetryPolicy ON_EXPIRY = RetryPolicy.builder()
            .maxRetries(4)
            .delay(Duration.ZERO)
            .predicate(e -> e instanceof KubernetesClientException api && api.getCode() == HTTP_GONE)
            .build();

    /**
     * Status codes worth a retry at a new revision: no response, resource not found, revision expired, too many
     * requests.
     */
    private static final Set<Integer> RETRYABLE_CODES = Set.of(0, 404, HTTP_GONE, 429);

    private final ClusterClient api;
    private final Spool spool;
    private final Map<String, MissingResource> missingResources = new ConcurrentSkipListMap<>();

    /** @param spool holds the lists that are read */
    ConsistentLister(ClusterClient api, Spool spool) {
        this.api = api;
        this.spool = spool;
    }

    /** Signals that a list cannot be read at this revision but may be readable at a newer one. */
    static final class StaleRevisionException extends RuntimeException {

        private static final long serialVersionUID = 1;

        StaleRevisionException(ListRequest request, Throwable cause) {
            super(request + ": " + cause.getMessage(), cause);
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
    List<MissingResource> missingResources() {
        return List.copyOf(missingResources.values());
    }

    /**
     * @param strict whether an expired revision throws {@link StaleRevisionException}; otherwise such lists are read at their own
     *     revision
     */
    List<ListResult> read(List<ListRequest> requests, String revision, boolean strict) {
        return requests.stream()
                .gather(Gatherers.mapConcurrent(CONCURRENCY, request -> read(request, revision, strict)))
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<ListResult> read(ListRequest request, String revision, boolean strict) {
        String resource = ObjectPath.resource(request.resource());
        if (missingResources.containsKey(resource)) {
            // Each further namespace could cost another timeout.
            return Optional.empty();
        }
        try {
            return Optional.of(readAllPages(
                    request, "resourceVersionMatch=Exact&resourceVersion=" + ListRequest.urlEncode(revision)));
        } catch (KubernetesClientException e) {
            if (!strict || !(RETRYABLE_CODES.contains(e.getCode()) || e.getCode() >= 500)) {
                return listAtLatestRevision(request);
            }
            if (ExtensionResources.isUnavailable(resource, e)
                    && listAtLatestRevision(request).isEmpty()) {
                return Optional.empty();
            }
            throw new StaleRevisionException(request, e);
        }
    }

    /** Reads all pages of a list at its own revision; empty if its resource is unavailable. */
    private Optional<ListResult> listAtLatestRevision(ListRequest request) {
        String resource = ObjectPath.resource(request.resource());
        try {
            return Optional.of(Disruptions.retry(ON_EXPIRY, () -> readAllPages(request, "")));
        } catch (KubernetesClientException e) {
            if (ExtensionResources.isUnavailable(resource, e)) {
                missingResources.putIfAbsent(resource, new MissingResource(resource, String.valueOf(e.getMessage())));
                return Optional.empty();
            }
            throw new BackupException(
                    "Unreadable",
                    "%s cannot be listed: %s. Repair the API service that serves them, or add %s to excludedResources"
                            .formatted(request, e.getMessage(), resource),
                    e);
        }
    }

    private ListResult readAllPages(ListRequest request, String revisionQuery) {
        return new ListResult(request, SpooledList.read(api, request.resource(), request::url, revisionQuery, spool));
    }
}

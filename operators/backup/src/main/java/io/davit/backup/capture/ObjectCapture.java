package io.davit.backup.capture;

import com.fasterxml.jackson.databind.JsonNode;
import io.davit.backup.capture.ConsistentLister.StaleRevisionException;
import io.davit.backup.content.MissingResources;
import io.davit.backup.content.ObjectJson;
import io.davit.backup.content.ObjectPath;
import io.davit.backup.content.ResourceFilter;
import io.davit.crds.backup.Backup.Source;
import io.davit.crds.backup.BackupRun.MissingResource;
import io.davit.locations.BackupException;
import io.davit.operator.client.ApiResource;
import io.davit.operator.client.ApiResources;
import io.davit.operator.client.ClusterClient;
import io.davit.repository.crypto.Spool;
import io.davit.repository.run.RunWriter;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Backs up a cluster's objects at a single point in time.
 *
 * <p>All lists are spooled before anything is written, so the revision cannot expire because the repository is slow,
 * and a retry leaves nothing behind.
 */
final class ObjectCapture {

    private static final int MAX_ATTEMPTS = 4;
    private static final int PROGRESS_INTERVAL_OBJECTS = 5_000;
    private static final String API_SERVICES_PATH = "/apis/apiregistration.k8s.io/v1/apiservices";

    private final ClusterClient api;

    ObjectCapture(ClusterClient api) {
        this.api = api;
    }

    /**
     * @param crds the list of all CRDs
     */
    private record ListSnapshot(
            String revision,
            List<ListResult> lists,
            Optional<ListResult> crds,
            Set<String> aggregatedResources,
            List<MissingResource> missing) {}

    /**
     * @param scopes the sources of objects, with their namespaces
     * @param written receives the path of each object in the backup
     */
    CaptureResult capture(
            Map<Source, NamespaceScope> scopes,
            RunWriter run,
            Consumer<String> progress,
            Consumer<ObjectPath> written) {
        List<Source> sources = List.copyOf(scopes.keySet());
        if (sources.isEmpty()) {
            return CaptureResult.withoutObjects();
        }
        for (int attempt = 1; ; attempt++) {
            try (Spool spool = new Spool()) {
                Optional<ListSnapshot> snapshot =
                        readLists(new ConsistentLister(api, spool), scopes, attempt == MAX_ATTEMPTS, progress);
                if (snapshot.isPresent()) {
                    return toResult(snapshot.get(), sources, writeObjects(snapshot.get(), run, progress, written));
                }
            }
            sleepBeforeRetry();
        }
    }

    private static CaptureResult toResult(ListSnapshot snapshot, List<Source> sources, Map<String, Long> counts) {
        if (counts.isEmpty() && !snapshot.missing().isEmpty()) {
            MissingResource first = snapshot.missing().getFirst();
            throw new BackupException(
                    "Unreadable", "%s are unavailable: %s".formatted(first.resource(), first.cause()));
        }
        if (snapshot.missing().isEmpty()) {
            rejectEmptyBackup(sources, counts.keySet());
        }
        CaptureResult captureResult = CaptureResult.of(
                snapshot.revision(),
                Stream.concat(snapshot.lists().stream(), snapshot.crds().stream())
                        .toList(),
                snapshot.aggregatedResources(),
                counts);
        snapshot.missing().forEach(missing -> MissingResources.addToMetadata(captureResult.metadata(), missing));
        return captureResult;
    }

    /** Reads all lists. Returns empty if the revision expired, except on the last attempt. */
    private Optional<ListSnapshot> readLists(
            ConsistentLister consistentLister,
            Map<Source, NamespaceScope> scopes,
            boolean lastAttempt,
            Consumer<String> progress) {
        List<Source> sources = List.copyOf(scopes.keySet());
        // Get the revision first, so that discovery includes everything that existed at that revision.
        String revision = consistentLister.currentRevision();
        ApiResources discovery = api.discover();
        List<ApiResource> served = discovery.resources();
        sources.forEach(source -> SourceSelector.rejectUnknownResources(source, discovery));
        List<ListRequest> requests = scopes.entrySet().stream()
                .flatMap(each -> SourceSelector.toListRequests(each.getKey(), each.getValue(), served).stream())
                .distinct()
                .toList();
        progress.accept("reading %d lists at revision %s".formatted(requests.size(), revision));
        try {
            List<ListResult> lists = consistentLister.read(requests, revision, !lastAttempt);
            Optional<ListResult> crdList = listCrds(consistentLister, sources, served, revision, !lastAttempt);
            if (lastAttempt
                    || crdList.stream().allMatch(list -> CrdDiscoveryCheck.areAllCrdsDiscovered(list, served))) {
                rejectMissingNamespaces(lists);
                List<MissingResource> missing = Stream.concat(
                                sources.stream()
                                        .flatMap(
                                                source -> SourceSelector.unavailableGroups(source, discovery).stream()),
                                consistentLister.missingResources().stream())
                        .toList();
                return Optional.of(
                        new ListSnapshot(revision, lists, crdList, listAggregatedResources(served), missing));
            }
        } catch (StaleRevisionException e) {
            progress.accept("starting over, because " + e.getMessage());
        }
        return Optional.empty();
    }

    private static void sleepBeforeRetry() {
        try {
            TimeUnit.MILLISECONDS.sleep(500);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new BackupException("Interrupted", "interrupted while reading objects", e);
        }
    }

    private static Optional<ListResult> listCrds(
            ConsistentLister consistentLister,
            List<Source> sources,
            List<ApiResource> served,
            String revision,
            boolean strict) {
        boolean crdsExcluded = sources.stream()
                .allMatch(source ->
                        !ResourceFilter.of(null, source.excludedResources()).includes(SourceSelector.CRDS_RESOURCE));
        return served.stream()
                .filter(resource ->
                        !crdsExcluded && ObjectPath.resource(resource).equals(SourceSelector.CRDS_RESOURCE))
                .findFirst()
                .map(resource -> new ListRequest(resource, null, "", null, false))
                .flatMap(request -> consistentLister.read(List.of(request), revision, strict).stream()
                        .findFirst());
    }

    /**
     * Rejects an empty backup, which would cause useful backups to expire.
     *
     * @param found the resources whose objects were backed up
     */
    static void rejectEmptyBackup(List<Source> sources, Set<String> found) {
        // The Namespace objects are backed up regardless of their labels.
        boolean selected = sources.stream().allMatch(source -> source.selector() != null && !source.cluster());
        if (found.isEmpty() || (selected && found.equals(Set.of(SourceSelector.NAMESPACES_RESOURCE)))) {
            throw new BackupException("Empty", "the sources match no object, and empty backups are rejected");
        }
    }

    private static void rejectMissingNamespaces(List<ListResult> lists) {
        for (ListResult list : lists) {
            String namespace = list.request().name();
            if (namespace != null) {
                Set<String> found = new HashSet<>();
                list.forEachObject((path, json) -> {
                    if (!ObjectJson.read(path.toString(), json).path("metadata").has("deletionTimestamp")) {
                        found.add(path.name());
                    }
                });
                if (found.isEmpty()) {
                    throw NamespaceScope.namespaceNotFoundException(namespace);
                }
            }
        }
    }

    /** Returns the resources of extension API servers, which have their own revisions. */
    private Set<String> listAggregatedResources(List<ApiResource> served) {
        try {
            Set<String> versions = new HashSet<>();
            for (JsonNode service : api.read(API_SERVICES_PATH, JsonNode.class).path("items")) {
                JsonNode spec = service.path("spec");
                if (!spec.path("service").isMissingNode()
                        && !spec.path("service").isNull()) {
                    versions.add(spec.path("group").asText() + "/"
                            + spec.path("version").asText());
                }
            }
            return served.stream()
                    .filter(resource -> versions.contains(resource.apiVersion()))
                    .map(ObjectPath::resource)
                    .collect(Collectors.toSet());
        } catch (KubernetesClientException e) {
            if (e.getCode() == 404) {
                return Set.of();
            }
            throw e;
        }
    }

    /**
     * @return the object count per resource
     */
    private static Map<String, Long> writeObjects(
            ListSnapshot snapshot, RunWriter run, Consumer<String> progress, Consumer<ObjectPath> listener) {
        Map<String, Long> counts = new TreeMap<>();
        Set<String> written = new HashSet<>();
        for (ListResult list : snapshot.lists()) {
            list.forEachObject((path, json) -> {
                if (list.request().includes(path) && written.add(path.path())) {
                    listener.accept(path);
                    run.add(path.path(), json);
                    counts.merge(path.resource(), 1L, Long::sum);
                    if (written.size() % PROGRESS_INTERVAL_OBJECTS == 0) {
                        progress.accept("backed up %d objects".formatted(written.size()));
                    }
                }
            });
        }
        Set<String> used = Set.copyOf(counts.keySet());
        snapshot.crds()
                .ifPresent(crdList -> crdList.forEachObject((path, json) -> {
                    if (used.contains(path.name()) && written.add(path.path())) {
                        run.add(path.path(), json);
                        counts.merge(path.resource(), 1L, Long::sum);
                    }
                }));
        return counts;
    }
}

package io.davit.admin.audit;

import io.davit.admin.client.ClientException;
import io.davit.admin.client.RawApiClient;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * A lazily loaded view of a cluster's objects. Each resource is listed once, with pagination, when a check first needs
 * it.
 */
final class Cluster {

    private static final int PAGE_SIZE = 500;
    private static final int MAX_LIST_ATTEMPTS = 3;
    private static final int HTTP_UNAUTHORIZED = 401;
    private static final int HTTP_NOT_FOUND = 404;
    private static final int HTTP_GONE = 410;
    private static final Set<String> SYSTEM_NAMESPACES = Set.of("kube-system", "kube-public", "kube-node-lease");

    /** Thrown when a resource cannot be listed, so that checks do not mistake it for having no objects. */
    static final class ListFailedException extends RuntimeException {

        private final Outcome.Unknown outcome;

        ListFailedException(String resource, String reason) {
            super(reason, null, false, false);
            this.outcome = new Outcome.Unknown(
                    "cannot list " + resource + ": " + reason, "kubectl auth can-i list " + resource + " -A");
        }

        Outcome outcome() {
            return outcome;
        }
    }

    private final Function<String, RawApiClient.ApiResponse> httpGet;
    private final Set<String> excludedNamespaces;
    private final Instant now;
    private final Map<AuditedResource, Optional<List<ClusterObject>>> listCache = new EnumMap<>(AuditedResource.class);
    private final Map<AuditedResource, ListFailedException> listFailures = new EnumMap<>(AuditedResource.class);
    private final String version;
    private final boolean isDavit;

    /**
     * @param httpGet performs a GET request for a path
     * @param excludedNamespaces namespaces to exclude from workload checks, in addition to the system namespaces
     * @throws ClientException if the server's version cannot be read
     */
    Cluster(Function<String, RawApiClient.ApiResponse> httpGet, Set<String> excludedNamespaces, Instant now) {
        this.httpGet = httpGet;
        this.excludedNamespaces = Set.copyOf(excludedNamespaces);
        this.now = now;
        RawApiClient.ApiResponse response = get("/version");
        this.version = response.body().path("gitVersion").asString("");
        this.isDavit = response.body().path("compiler").asString("").startsWith("java");
        if (!response.isOk() || ComponentVersion.parse(version).isEmpty()) {
            throw new ClientException("cannot read the cluster's version: " + response.message());
        }
    }

    /** Returns the version of the API server that responded. */
    ComponentVersion version() {
        return ComponentVersion.parse(version).orElseThrow();
    }

    String gitVersion() {
        return version;
    }

    /** Returns whether the cluster is managed with Davit's commands rather than kubeadm. */
    boolean isDavit() {
        return isDavit;
    }

    Instant now() {
        return now;
    }

    /** Returns whether workloads in this namespace are audited. */
    boolean isNamespaceAudited(String namespace) {
        return !SYSTEM_NAMESPACES.contains(namespace) && !excludedNamespaces.contains(namespace);
    }

    /**
     * @throws ListFailedException if the list request is denied or fails
     */
    Stream<ClusterObject> listAll(AuditedResource resource) {
        return tryList(resource).orElse(List.of()).stream();
    }

    /** Returns the objects in the audited namespaces. */
    Stream<ClusterObject> listInAuditedNamespaces(AuditedResource resource) {
        return listAll(resource).filter(each -> isNamespaceAudited(each.namespace()));
    }

    boolean isServed(AuditedResource resource) {
        return tryList(resource).isPresent();
    }

    private Optional<List<ClusterObject>> tryList(AuditedResource resource) {
        ListFailedException previous = listFailures.get(resource);
        if (previous != null) {
            throw previous;
        }
        try {
            return listCache.computeIfAbsent(resource, this::list);
        } catch (ListFailedException e) {
            listFailures.put(resource, e);
            throw e;
        }
    }

    private Optional<List<ClusterObject>> list(AuditedResource resource) {
        List<ClusterObject> items = new ArrayList<>();
        String continueToken = "";
        for (int attempts = 1; ; ) {
            RawApiClient.ApiResponse page = get(resource.listPath() + "?limit=" + PAGE_SIZE
                    + (continueToken.isEmpty()
                            ? ""
                            : "&continue=" + URLEncoder.encode(continueToken, StandardCharsets.UTF_8)));
            if (page.code() == HTTP_GONE && attempts++ < MAX_LIST_ATTEMPTS) {
                items.clear();
                continueToken = "";
                continue;
            }
            if (page.code() == HTTP_NOT_FOUND && resource.isOptional()) {
                return Optional.empty();
            }
            if (!page.isOk()) {
                throw new ListFailedException(resource.qualifiedName(), page.message());
            }
            page.body()
                    .path("items")
                    .valueStream()
                    .map(each -> new ClusterObject(resource, each))
                    .filter(Cluster::shouldAudit)
                    .forEach(each -> items.add(stripUnusedFields(each)));
            continueToken = page.body().at("/metadata/continue").asString("");
            if (continueToken.isEmpty()) {
                return Optional.of(items);
            }
        }
    }

    private RawApiClient.ApiResponse get(String path) {
        RawApiClient.ApiResponse response = httpGet.apply(path);
        if (response.code() == HTTP_UNAUTHORIZED) {
            throw new ClientException("the server rejected the kubeconfig's credentials: " + response.message());
        }
        return response;
    }

    /**
     * Filters out objects created from a pod template, which make up most of a large cluster. The template is audited
     * instead.
     */
    private static boolean shouldAudit(ClusterObject clusterObject) {
        return switch (clusterObject.resource()) {
            case PODS -> clusterObject.namespace().equals("kube-system") || !Workload.isOwnedByWorkload(clusterObject);
            case REPLICA_SETS, JOBS -> !Workload.isOwnedByWorkload(clusterObject);
            case LEASES -> clusterObject.namespace().equals("kube-system");
            default -> true;
        };
    }

    private static ClusterObject stripUnusedFields(ClusterObject clusterObject) {
        if (clusterObject.at("/metadata") instanceof ObjectNode metadata) {
            metadata.remove("managedFields");
        }
        if (clusterObject.at("/metadata/annotations") instanceof ObjectNode annotations) {
            annotations.remove("kubectl.kubernetes.io/last-applied-configuration");
        }
        return clusterObject;
    }
}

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

    private static final int PAGE = 500;
    private static final int TRIES = 3;
    private static final int UNAUTHORIZED = 401;
    private static final int NOT_FOUND = 404;
    private static final int EXPIRED = 410;
    private static final Set<String> SYSTEM_NAMESPACES = Set.of("kube-system", "kube-public", "kube-node-lease");

    /** Thrown when a resource cannot be listed, so that checks do not mistake it for having no objects. */
    static final class Unreadable extends RuntimeException {

        private final Outcome.Unknown outcome;

        Unreadable(String resource, String reason) {
            super(reason, null, false, false);
            this.outcome = new Outcome.Unknown(
                    "cannot list " + resource + ": " + reason, "kubectl auth can-i list " + resource + " -A");
        }

        Outcome outcome() {
            return outcome;
        }
    }

    private final Function<String, RawApiClient.Answer> server;
    private final Set<String> excluded;
    private final Instant now;
    private final Map<AuditedResource, Optional<List<ClusterObject>>> listed = new EnumMap<>(AuditedResource.class);
    private final Map<AuditedResource, Unreadable> refused = new EnumMap<>(AuditedResource.class);
    private final String version;
    private final boolean davit;

    /**
     * @param server performs a GET request for a path
     * @param excluded namespaces to exclude from workload checks, in addition to the system namespaces
     * @throws ClientException if the server's version cannot be read
     */
    Cluster(Function<String, RawApiClient.Answer> server, Set<String> excluded, Instant now) {
        this.server = server;
        this.excluded = Set.copyOf(excluded);
        this.now = now;
        RawApiClient.Answer answer = get("/version");
        this.version = answer.body().path("gitVersion").asString("");
        this.davit = answer.body().path("compiler").asString("").startsWith("java");
        if (!answer.ok() || ComponentVersion.of(version).isEmpty()) {
            throw new ClientException("cannot read the cluster's version: " + answer.message());
        }
    }

    /** Returns the version of the API server that responded. */
    ComponentVersion version() {
        return ComponentVersion.of(version).orElseThrow();
    }

    String gitVersion() {
        return version;
    }

    /** Returns whether the cluster is managed with Davit's commands rather than kubeadm. */
    boolean isDavit() {
        return davit;
    }

    Instant now() {
        return now;
    }

    /** Returns whether workloads in this namespace are audited. */
    boolean judges(String namespace) {
        return !SYSTEM_NAMESPACES.contains(namespace) && !excluded.contains(namespace);
    }

    /**
     * @throws Unreadable if the list request is denied or fails
     */
    Stream<ClusterObject> all(AuditedResource resource) {
        return listing(resource).orElse(List.of()).stream();
    }

    /** Returns the objects in the audited namespaces. */
    Stream<ClusterObject> judged(AuditedResource resource) {
        return all(resource).filter(each -> judges(each.namespace()));
    }

    boolean serves(AuditedResource resource) {
        return listing(resource).isPresent();
    }

    private Optional<List<ClusterObject>> listing(AuditedResource resource) {
        Unreadable earlier = refused.get(resource);
        if (earlier != null) {
            throw earlier;
        }
        try {
            return listed.computeIfAbsent(resource, this::list);
        } catch (Unreadable e) {
            refused.put(resource, e);
            throw e;
        }
    }

    private Optional<List<ClusterObject>> list(AuditedResource resource) {
        List<ClusterObject> items = new ArrayList<>();
        String next = "";
        for (int tries = 1; ; ) {
            RawApiClient.Answer page = get(resource.path() + "?limit=" + PAGE
                    + (next.isEmpty() ? "" : "&continue=" + URLEncoder.encode(next, StandardCharsets.UTF_8)));
            if (page.code() == EXPIRED && tries++ < TRIES) {
                items.clear();
                next = "";
                continue;
            }
            if (page.code() == NOT_FOUND && resource.optional()) {
                return Optional.empty();
            }
            if (!page.ok()) {
                throw new Unreadable(resource.qualified(), page.message());
            }
            page.body()
                    .path("items")
                    .valueStream()
                    .map(each -> new ClusterObject(resource, each))
                    .filter(Cluster::matters)
                    .forEach(each -> items.add(slim(each)));
            next = page.body().at("/metadata/continue").asString("");
            if (next.isEmpty()) {
                return Optional.of(items);
            }
        }
    }

    private RawApiClient.Answer get(String path) {
        RawApiClient.Answer answer = server.apply(path);
        if (answer.code() == UNAUTHORIZED) {
            throw new ClientException("the server rejected the kubeconfig's credentials: " + answer.message());
        }
        return answer;
    }

    /**
     * Filters out objects created from a pod template, which make up most of a large cluster. The template is audited
     * instead.
     */
    private static boolean matters(ClusterObject clusterObject) {
        return switch (clusterObject.resource()) {
            case PODS -> clusterObject.namespace().equals("kube-system") || !Workload.isCopy(clusterObject);
            case REPLICA_SETS, JOBS -> !Workload.isCopy(clusterObject);
            case LEASES -> clusterObject.namespace().equals("kube-system");
            default -> true;
        };
    }

    private static ClusterObject slim(ClusterObject clusterObject) {
        if (clusterObject.at("/metadata") instanceof ObjectNode metadata) {
            metadata.remove("managedFields");
        }
        if (clusterObject.at("/metadata/annotations") instanceof ObjectNode annotations) {
            annotations.remove("kubectl.kubernetes.io/last-applied-configuration");
        }
        return clusterObject;
    }
}

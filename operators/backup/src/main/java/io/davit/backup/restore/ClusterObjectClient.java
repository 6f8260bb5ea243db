package io.davit.backup.restore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.backup.content.ExtensionResources;
import io.davit.backup.content.ObjectJson;
import io.davit.backup.content.ObjectPage;
import io.davit.backup.content.ObjectPath;
import io.davit.backup.content.SpooledList;
import io.davit.locations.BackupException;
import io.davit.operator.client.ApiResource;
import io.davit.operator.client.ClusterClient;
import io.davit.repository.crypto.Spool;
import io.fabric8.kubernetes.api.model.PartialObjectMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Reads and writes objects of any kind in the target cluster. */
final class ClusterObjectClient {

    static final int HTTP_BAD_REQUEST = 400;
    static final int HTTP_NOT_FOUND = 404;
    static final int HTTP_CONFLICT = 409;

    private static final String JSON_MEDIA_TYPE = "application/json";
    private static final String MERGE_PATCH_MEDIA_TYPE = "application/merge-patch+json";
    private static final String FIELD_MANAGER_QUERY = "fieldManager=" + ManagedFields.RESTORE_MANAGER;
    private static final String DRY_RUN_QUERY = "&dryRun=All";
    private static final int MAX_POLLS = 300;

    private final ClusterClient api;
    private final String dryRunQuery;
    private final String fieldValidationQuery;
    private final Map<String, Set<String>> pluralsByApiVersion = new ConcurrentHashMap<>();
    private final Map<String, KubernetesClientException> unavailableResourceErrors = new ConcurrentHashMap<>();
    private volatile Map<String, ApiResource> servedResources = Map.of();

    /** Creates a client that refuses to write an object of which the cluster would drop a field. */
    ClusterObjectClient(ClusterClient api, boolean dryRun) {
        this(api, dryRun, "&fieldValidation=Strict");
    }

    /** Returns a client that lets the server drop unknown fields, for a caller that compares the result. */
    static ClusterObjectClient lenient(ClusterClient api, boolean dryRun) {
        return new ClusterObjectClient(api, dryRun, "");
    }

    private ClusterObjectClient(ClusterClient api, boolean dryRun, String fieldValidationQuery) {
        this.api = api;
        this.fieldValidationQuery = fieldValidationQuery;
        this.dryRunQuery = dryRun ? DRY_RUN_QUERY : "";
        refreshDiscovery();
    }

    /** Refreshes API discovery. */
    void refreshDiscovery() {
        Map<String, ApiResource> found = new HashMap<>();
        api.discover().resources().forEach(each -> found.put(ObjectPath.resource(each), each));
        servedResources = found;
        pluralsByApiVersion.clear();
        unavailableResourceErrors.clear();
    }

    boolean isServed(String resource) {
        return servedResources.containsKey(resource);
    }

    Set<String> servedResources() {
        return servedResources.keySet();
    }

    /** @param name such as {@code deployments.apps/shop/web} */
    boolean exists(String name) {
        String[] parts = name.split("/", -1);
        ApiResource resource = servedResources.get(parts[0]);
        return resource != null
                && parts.length == (resource.namespaced() ? 3 : 2)
                && ObjectPath.parse(ObjectPath.of(
                                        resource, resource.namespaced() ? parts[1] : null, parts[parts.length - 1])
                                .path())
                        .flatMap(this::get)
                        .isPresent();
    }

    /** Returns the object's path in a served API version, preferring the version in the backup. */
    ObjectPath withServedVersion(ObjectPath object) {
        ApiResource resource = servedResources.get(object.resource());
        if (resource == null || resource.version().equals(object.version()) || !isVersionRemoved(object)) {
            return object;
        }
        return new ObjectPath(object.group(), resource.version(), object.plural(), object.namespace(), object.name());
    }

    /** Returns false if discovery fails: a request in the object's own version then reports the cause. */
    private boolean isVersionRemoved(ObjectPath object) {
        try {
            return !pluralsByApiVersion
                    .computeIfAbsent(object.apiVersion(), this::discoverPlurals)
                    .contains(object.plural());
        } catch (KubernetesClientException e) {
            return false;
        }
    }

    private Set<String> discoverPlurals(String apiVersion) {
        try {
            return api.read((apiVersion.contains("/") ? "/apis/" : "/api/") + apiVersion, JsonNode.class)
                    .path("resources")
                    .valueStream()
                    .map(resource -> resource.path("name").asText())
                    .collect(Collectors.toSet());
        } catch (KubernetesClientException e) {
            if (e.getCode() == HTTP_NOT_FOUND) {
                return Set.of();
            }
            throw e;
        }
    }

    /** Visits all objects with the same resource and namespace as the given path. */
    void list(ObjectPath samplePath, Spool spool, ObjectPage.Visitor visitor) {
        ApiResource resource = servedResources.get(samplePath.resource());
        if (resource != null) {
            String url = withServedVersion(samplePath).listUrl();
            SpooledList.read(api, resource, query -> url + "?" + query, "", spool)
                    .forEach(visitor);
        }
    }

    /** Returns the names of the matching objects with the same resource and namespace as the given path. */
    List<String> listNames(ObjectPath samplePath, String labelSelector) {
        String url =
                samplePath.listUrl() + "?labelSelector=" + URLEncoder.encode(labelSelector, StandardCharsets.UTF_8);
        return api.list(url, PartialObjectMetadata.class).stream()
                .map(object -> object.getMetadata().getName())
                .toList();
    }

    Optional<ObjectNode> get(ObjectPath object) {
        try {
            return Optional.of(ObjectJson.read(
                    object.toString(), api.readBytes(withServedVersion(object).url())));
        } catch (KubernetesClientException e) {
            if (e.getCode() == HTTP_NOT_FOUND) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Like {@link #get}, but once a resource is unavailable, fails fast until the next {@link #refreshDiscovery}. */
    Optional<ObjectNode> getIfAvailable(ObjectPath object) {
        KubernetesClientException cached = unavailableResourceErrors.get(object.resource());
        if (cached != null) {
            throw cached;
        }
        try {
            return get(object);
        } catch (KubernetesClientException e) {
            if (ExtensionResources.isUnavailable(object.resource(), e)) {
                unavailableResourceErrors.put(object.resource(), e);
            }
            throw e;
        }
    }

    Optional<ApiResource> findResource(String apiVersion, String kind) {
        String group = apiVersion.contains("/") ? apiVersion.substring(0, apiVersion.indexOf('/')) : "";
        return servedResources.values().stream()
                .filter(resource ->
                        resource.group().equals(group) && resource.kind().equals(kind))
                .findFirst();
    }

    /** Returns whether the referenced owner is known to exist with the same UID. */
    boolean ownerExists(JsonNode reference, ObjectPath dependent) {
        Optional<ObjectPath> owner = findResource(
                        reference.path("apiVersion").asText(),
                        reference.path("kind").asText())
                .map(resource -> ObjectPath.of(
                        resource,
                        resource.namespaced() ? dependent.namespace() : null,
                        reference.path("name").asText()));
        try {
            return owner.flatMap(this::getIfAvailable)
                    .filter(found -> uid(found).equals(reference.path("uid").asText()))
                    .isPresent();
        } catch (KubernetesClientException e) {
            if (ExtensionResources.isUnavailable(owner.orElseThrow().resource(), e)) {
                return false;
            }
            throw e;
        }
    }

    ObjectNode create(ObjectPath object, ObjectNode body) {
        return write("POST", object, body, dryRunQuery);
    }

    /** Creates the object as a dry run, and throws any rejection except a name conflict. */
    void dryRunCreate(ObjectPath object, ObjectNode body) {
        try {
            write("POST", object, body, DRY_RUN_QUERY);
        } catch (KubernetesClientException e) {
            if (e.getCode() != HTTP_CONFLICT) {
                throw e;
            }
        }
    }

    ObjectNode replace(ObjectPath object, ObjectNode body) {
        return write("PUT", object, body, dryRunQuery);
    }

    /** Replaces the object as a dry run, and returns the result. */
    ObjectNode dryRunReplace(ObjectPath object, ObjectNode body) {
        return write("PUT", object, body, DRY_RUN_QUERY);
    }

    /** @throws UnknownFieldsException if the cluster would drop a field of the object */
    private ObjectNode write(String method, ObjectPath object, ObjectNode body, String options) {
        ObjectPath path = withServedVersion(object);
        body.put("apiVersion", path.apiVersion());
        String url = (method.equals("POST") ? path.listUrl() : path.url()) + "?" + FIELD_MANAGER_QUERY;
        try {
            return send(method, url + options + fieldValidationQuery, body);
        } catch (KubernetesClientException e) {
            // Webhooks and malformed values cause the same status code, but also without field validation.
            if (e.getCode() == HTTP_BAD_REQUEST && !isBadRequest(method, url + DRY_RUN_QUERY, body)) {
                throw new UnknownFieldsException(e);
            }
            throw e;
        }
    }

    private boolean isBadRequest(String method, String url, ObjectNode body) {
        try {
            send(method, url, body);
            return false;
        } catch (KubernetesClientException e) {
            return e.getCode() == HTTP_BAD_REQUEST;
        }
    }

    private ObjectNode send(String method, String url, ObjectNode body) {
        return api.send(method, url, JSON_MEDIA_TYPE, ControllerRevisions.withGoJsonEscaping(body), ObjectNode.class);
    }

    /** @param subresource such as {@code /status}; empty for the object itself */
    ObjectNode mergePatch(ObjectPath object, String subresource, JsonNode patch) {
        String url = withServedVersion(object).url() + subresource + "?" + FIELD_MANAGER_QUERY + dryRunQuery;
        return api.send("PATCH", url, MERGE_PATCH_MEDIA_TYPE, patch, ObjectNode.class);
    }

    /** Deletes the object, orphaning its dependents for its replacement, and waits for the deletion. */
    void delete(ObjectPath object, String uid) {
        delete(object, uid, "Orphan");
    }

    void delete(ObjectPath object, String uid, String propagationPolicy) {
        ObjectNode options = ObjectJson.newObject();
        options.put("propagationPolicy", propagationPolicy);
        options.putObject("preconditions").put("uid", uid);
        try {
            api.send(
                    "DELETE",
                    withServedVersion(object).url() + "?" + FIELD_MANAGER_QUERY + dryRunQuery,
                    JSON_MEDIA_TYPE,
                    options);
        } catch (KubernetesClientException e) {
            if (e.getCode() != HTTP_NOT_FOUND && e.getCode() != HTTP_CONFLICT) {
                throw e;
            }
        }
        if (dryRunQuery.isEmpty()) {
            awaitDeleted(object, uid);
        }
    }

    /** Waits until the object with this UID no longer exists. */
    void awaitDeleted(ObjectPath object, String uid) {
        for (int i = 0; i < 600; i++) {
            Optional<ObjectNode> existing = get(object);
            if (existing.isEmpty() || !uid.equals(uid(existing.get()))) {
                return;
            }
            sleep(i < 10 ? 20 : 200);
        }
        throw new BackupException(
                "StillDeleting", object + " is stuck terminating: check its finalizers, then restore again");
    }

    /** Waits up to 30 seconds for a CRD to be established. */
    void awaitEstablished(ObjectPath crd) {
        for (int i = 0; i < MAX_POLLS && !isEstablished(crd); i++) {
            sleep(i < 10 ? 20 : 100);
        }
    }

    /** Also returns true for a missing CRD: it could not be restored, so there is nothing to wait for. */
    private boolean isEstablished(ObjectPath crd) {
        return get(crd).map(existing -> existing.path("status")
                        .path("conditions")
                        .valueStream()
                        .anyMatch(condition -> condition.path("type").asText().equals("Established")
                                && condition.path("status").asText().equals("True")))
                .orElse(true);
    }

    static void sleep(long millis) {
        try {
            TimeUnit.MILLISECONDS.sleep(millis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new BackupException(
                    "Interrupted", "the restore was interrupted, and resumes when it is started again", e);
        }
    }

    static String uid(JsonNode object) {
        return object.path("metadata").path("uid").asText();
    }
}

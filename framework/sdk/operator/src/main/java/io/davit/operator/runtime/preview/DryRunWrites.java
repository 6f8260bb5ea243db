package io.davit.operator.runtime.preview;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.Waiting;
import io.davit.operator.cache.Key;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.WriteHandler;
import io.davit.operator.runtime.apply.MergedObject;
import io.davit.operator.runtime.preview.Finding.Type;
import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.URLDecoder;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;

/**
 * Sends an operator's patches as dry runs, and records their effects and its deletions. The responses look like those of
 * real writes, so that the operator's caches and its later methods see the planned state.
 */
public final class DryRunWrites implements WriteHandler {

    private static final JsonNode MISSING_OBJECT = MissingNode.getInstance();

    /** @param deleted whether the live object is deleted on the way */
    private record PlannedWrite(JsonNode liveObject, JsonNode plannedObject, boolean deleted) {}

    private final ApiClient api;
    private final Map<String, PlannedWrite> plannedWritesByPath = new LinkedHashMap<>();

    /** The result of the last dry run in a search for conflicting fields. */
    private final Map<String, ObjectNode> rehearsalsByPath = new LinkedHashMap<>();

    /** The objects whose managed fields a planned write has changed, which no dry run of an apply takes into account. */
    private final Set<String> transferredPaths = new HashSet<>();

    /** Above every real {@code resourceVersion}, so that no watch event supersedes a planned object. */
    private long lastSyntheticResourceVersion = Long.MAX_VALUE / 2;

    public DryRunWrites(ApiClient api) {
        this.api = api;
    }

    /** Returns the net effects of the writes since the last call. */
    public List<Finding> drainFindings() {
        List<Finding> findings = plannedWritesByPath.values().stream()
                .flatMap(each -> toFinding(each).stream())
                .toList();
        plannedWritesByPath.clear();
        rehearsalsByPath.clear();
        transferredPaths.clear();
        return findings;
    }

    @Override
    public JsonNode handle(String method, String requestUri, String contentType, JsonNode body) {
        String path = requestUri.split("\\?", 2)[0];
        if (path.matches("/api/v1/namespaces/[^/]+/events(/.*)?")) {
            return body;
        }
        if (requestUri.contains("dryRun=All")) {
            ObjectNode response = send(method, requestUri, contentType, body);
            if (body.isArray()) {
                rehearsalsByPath.put(path, response);
            }
            return response;
        }
        PlannedWrite before =
                plannedWritesByPath.containsKey(path) ? plannedWritesByPath.get(path) : readLiveObject(path);
        if (method.equals("DELETE")) {
            plannedWritesByPath.put(path, new PlannedWrite(before.liveObject(), MISSING_OBJECT, true));
            return body;
        }
        if (!(body instanceof ObjectNode patch)) {
            return before.plannedObject();
        }
        // A replacement has already passed a dry run, and nothing can pass one in a namespace that is only planned.
        ObjectNode next = before.deleted() || isInNotYetCreatedNamespace(patch)
                ? patch.deepCopy()
                : findRehearsal(path, patch)
                        .orElseGet(() -> patch.has("kind") && transferredPaths.contains(path)
                                ? simulateApply(path, requestUri, patch, before)
                                : sendDryRun(method, requestUri, contentType, patch.deepCopy(), before));
        if (patch.path("metadata").has("managedFields")) {
            transferredPaths.add(path);
        }
        ObjectNode metadata = next.withObjectProperty("metadata");
        if (!metadata.has("uid")) {
            metadata.put("uid", api.platform().randomUuid());
        }
        metadata.put(
                "resourceVersion",
                ObjectDiff.describeChangedFields(before.plannedObject(), next).isEmpty()
                        ? before.plannedObject().at("/metadata/resourceVersion").asText()
                        : String.valueOf(++lastSyntheticResourceVersion));
        plannedWritesByPath.put(path, new PlannedWrite(before.liveObject(), next, before.deleted()));
        return next;
    }

    /** The apply that removes conflicting fields depends on a change of the managed fields, so it has no dry run of its own. */
    private Optional<ObjectNode> findRehearsal(String path, ObjectNode patch) {
        return patch.has("kind") ? Optional.ofNullable(rehearsalsByPath.remove(path)) : Optional.empty();
    }

    /** Predicts which of the transferred fields an apply removes, and has the API server default and validate the result. */
    private ObjectNode simulateApply(String path, String requestUri, ObjectNode manifest, PlannedWrite before) {
        String manager = URLDecoder.decode(requestUri.replaceFirst(".*fieldManager=([^&]*).*", "$1"), UTF_8);
        ObjectNode predicted = MergedObject.predict((ObjectNode) before.plannedObject(), manifest, manager);
        ObjectNode patch = mergePatch(before.liveObject(), predicted);
        patch.remove("status");
        patch.withObjectProperty("metadata").remove(List.of("resourceVersion", "generation", "managedFields"));
        ObjectNode next = send("PATCH", path + "?dryRun=All", "application/merge-patch+json", patch);
        next.withObjectProperty("metadata")
                .set("managedFields", before.plannedObject().at("/metadata/managedFields"));
        return next;
    }

    /** Returns the JSON merge patch that turns one object into another. */
    private static ObjectNode mergePatch(JsonNode from, ObjectNode to) {
        ObjectNode patch = to.objectNode();
        from.fieldNames().forEachRemaining(patch::putNull);
        to.forEachEntry((name, value) ->
                patch.set(name, value instanceof ObjectNode object ? mergePatch(from.path(name), object) : value));
        return patch;
    }

    private ObjectNode sendDryRun(
            String method, String requestUri, String contentType, ObjectNode patch, PlannedWrite before) {
        boolean followsAnotherWrite = !before.plannedObject().equals(before.liveObject());
        if (followsAnotherWrite) {
            patch.withObjectProperty("metadata").remove(List.of("resourceVersion", "uid"));
        }
        try {
            return send(method, requestUri + (requestUri.contains("?") ? "&" : "?") + "dryRun=All", contentType, patch);
        } catch (KubernetesClientException e) {
            if (e.getCode() == 422
                    && !before.plannedObject()
                            .path("spec")
                            .equals(before.liveObject().path("spec"))) {
                throw new Waiting(
                        "DryRun",
                        "further changes to %s depend on the first one".formatted(describe(before.plannedObject())));
            }
            throw e;
        }
    }

    /** Keeps the values that a rejection quotes out of its message. */
    private ObjectNode send(String method, String requestUri, String contentType, JsonNode body) {
        try {
            return api.send(method, requestUri, contentType, body, ObjectNode.class);
        } catch (KubernetesClientException e) {
            Status status = e.getStatus();
            if (status == null) {
                throw e;
            }
            StringJoiner reasons =
                    new StringJoiner(", ").add(e.getCode() + " " + Objects.toString(status.getReason(), "error"));
            if (status.getDetails() != null) {
                status.getDetails()
                        .getCauses()
                        .forEach(cause -> reasons.add(cause.getField() + ": " + cause.getReason()));
            }
            String object = body.has("kind") ? describe(body) : requestUri;
            throw new KubernetesClientException(status.edit()
                    .withCode(e.getCode())
                    .withMessage("the dry run of %s was rejected: %s".formatted(object, reasons))
                    .build());
        }
    }

    private boolean isInNotYetCreatedNamespace(JsonNode object) {
        PlannedWrite namespace = plannedWritesByPath.get(
                "/api/v1/namespaces/" + object.at("/metadata/namespace").asText());
        return namespace != null && namespace.liveObject().isMissingNode();
    }

    private PlannedWrite readLiveObject(String path) {
        try {
            JsonNode live = api.read(path, "application/json", JsonNode.class);
            return new PlannedWrite(live, live, false);
        } catch (KubernetesClientException e) {
            if (e.getCode() != 404) {
                throw e;
            }
            return new PlannedWrite(MISSING_OBJECT, MISSING_OBJECT, false);
        }
    }

    private static Optional<Finding> toFinding(PlannedWrite change) {
        JsonNode live = change.liveObject();
        JsonNode next = change.plannedObject();
        if (live.isMissingNode()) {
            return next.isMissingNode()
                    ? Optional.empty()
                    : Optional.of(new Finding(Type.CREATE, describe(next), List.of()));
        }
        if (change.deleted()) {
            return Optional.of(
                    new Finding(next.isMissingNode() ? Type.DELETE : Type.REPLACE, describe(live), List.of()));
        }
        List<String> fields = ObjectDiff.describeChangedFields(live, next);
        Type type = ObjectDiff.restartsPods(live, next) ? Type.RESTART : Type.CHANGE;
        return fields.isEmpty() ? Optional.empty() : Optional.of(new Finding(type, describe(live), fields));
    }

    private static String describe(JsonNode object) {
        return object.path("kind").asText() + " "
                + new Key(
                        object.at("/metadata/namespace").textValue(),
                        object.at("/metadata/name").asText());
    }
}

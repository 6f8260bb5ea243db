package io.davit.apiserver.audit;

import io.davit.apiserver.request.RequestInfo;
import io.davit.model.json.Json;
import io.davit.model.text.Timestamp;
import io.davit.registry.request.Caller;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The audit event of one stage of a request. It is serialized to JSON once, by the first backend that writes it.
 *
 * @see <a href="https://kubernetes.io/docs/reference/config-api/apiserver-audit.v1/#audit-k8s-io-v1-Event">Event</a>
 */
final class AuditEvent {

    /** The approximate size of an event without bodies. */
    private static final int BASE_SIZE_BYTES = 2_000;

    private final Request request;
    private final AuditStage stage;
    private final Instant stageTimestamp;
    private final @Nullable Caller impersonatedUser;
    private final @Nullable ObjectNode status;
    private final @Nullable AuditBody requestBody;
    private final @Nullable AuditBody responseBody;
    private final Map<String, String> annotations;
    private byte @Nullable [] cachedJson;

    /** The fields that all events of a request share. */
    record Request(
            String id,
            RequestAuditConfig auditConfig,
            RequestInfo info,
            RequestOrigin origin,
            @Nullable Caller user,
            Instant receivedAt) {}

    AuditEvent(
            Request request,
            AuditStage stage,
            Instant stageTimestamp,
            @Nullable Caller impersonatedUser,
            @Nullable ObjectNode status,
            @Nullable AuditBody requestBody,
            @Nullable AuditBody responseBody,
            Map<String, String> annotations) {
        this.request = request;
        this.stage = stage;
        this.stageTimestamp = stageTimestamp;
        this.impersonatedUser = impersonatedUser;
        this.status = status;
        this.requestBody = requestBody;
        this.responseBody = responseBody;
        this.annotations = Map.copyOf(annotations);
    }

    /** Returns the approximate size in memory, in bytes. */
    int estimatedSizeBytes() {
        return BASE_SIZE_BYTES
                + (requestBody == null ? 0 : requestBody.size())
                + (responseBody == null ? 0 : responseBody.size());
    }

    /** Returns the event as a single line of JSON, without a line terminator. */
    synchronized byte[] toJsonBytes() {
        byte[] cached = cachedJson;
        if (cached == null) {
            cached = serialize();
            cachedJson = cached;
        }
        return cached;
    }

    /** Client input must not be able to kill the writer thread. */
    private byte[] serialize() {
        try {
            return Json.bytes(toJson(bodyToJson(requestBody), bodyToJson(responseBody)));
        } catch (RuntimeException | StackOverflowError e) {
            return Json.bytes(toJson(null, null));
        }
    }

    private static @Nullable JsonNode bodyToJson(@Nullable AuditBody auditBody) {
        return auditBody == null ? null : auditBody.tree().get();
    }

    private ObjectNode toJson(@Nullable JsonNode object, @Nullable JsonNode responseObject) {
        AuditLevel level = request.auditConfig().level();
        ObjectNode event = Json.object()
                .put("kind", "Event")
                .put("apiVersion", "audit.k8s.io/v1")
                .put("level", level.toString())
                .put("auditID", request.id())
                .put("stage", stage.toString())
                .put("requestURI", request.origin().uri())
                .put("verb", request.info().verb());
        event.set("user", userToJson(request.user()));
        if (impersonatedUser != null) {
            event.set("impersonatedUser", userToJson(impersonatedUser));
        }
        request.origin().sourceIps().forEach(event.withArrayProperty("sourceIPs")::add);
        putIfNotEmpty(event, "userAgent", request.origin().userAgent());
        if (request.info().resourceRequest()) {
            event.set("objectRef", buildObjectRef(object));
        }
        if (status != null) {
            event.set("responseStatus", status);
        }
        if (object != null && level.includes(AuditLevel.REQUEST)) {
            event.set("requestObject", omitManagedFields(object));
        }
        if (responseObject != null && level.includes(AuditLevel.REQUEST_RESPONSE)) {
            event.set("responseObject", omitManagedFields(responseObject));
        }
        event.put("requestReceivedTimestamp", Timestamp.micros(request.receivedAt()));
        event.put("stageTimestamp", Timestamp.micros(stageTimestamp));
        if (!annotations.isEmpty()) {
            ObjectNode annotationsNode = event.putObject("annotations");
            annotations.entrySet().stream()
                    .sorted(Map.Entry.comparingByKey())
                    .forEach(each -> annotationsNode.put(each.getKey(), each.getValue()));
        }
        return event;
    }

    /** Builds the {@code objectRef}, taking from the body what the path does not provide. */
    private ObjectNode buildObjectRef(@Nullable JsonNode object) {
        RequestInfo info = request.info();
        JsonNode metadata = object == null ? Json.object() : object.path("metadata");
        ObjectNode reference = Json.object();
        putIfNotEmpty(reference, "resource", info.resource());
        putIfNotEmpty(
                reference,
                "namespace",
                info.namespace().isEmpty() ? stringField(metadata, "namespace") : info.namespace());
        putIfNotEmpty(reference, "name", info.name().isEmpty() ? stringField(metadata, "name") : info.name());
        putIfNotEmpty(reference, "uid", stringField(metadata, "uid"));
        putIfNotEmpty(reference, "apiGroup", info.group());
        putIfNotEmpty(reference, "apiVersion", info.version());
        putIfNotEmpty(reference, "resourceVersion", stringField(metadata, "resourceVersion"));
        putIfNotEmpty(reference, "subresource", info.subresource());
        return reference;
    }

    private JsonNode omitManagedFields(JsonNode object) {
        if (!request.auditConfig().omitManagedFields()) {
            return object;
        }
        // the tree may still be shared
        JsonNode copy = object.deepCopy();
        removeManagedFields(copy);
        copy.path("items").forEach(AuditEvent::removeManagedFields);
        return copy;
    }

    private static void removeManagedFields(JsonNode object) {
        if (object.path("metadata") instanceof ObjectNode metadata) {
            metadata.remove("managedFields");
        }
    }

    private static ObjectNode userToJson(@Nullable Caller user) {
        ObjectNode node = Json.object();
        if (user == null) {
            return node;
        }
        putIfNotEmpty(node, "username", user.name());
        putIfNotEmpty(node, "uid", user.uid());
        if (!user.groups().isEmpty()) {
            ArrayNode groups = node.putArray("groups");
            user.groups().forEach(groups::add);
        }
        if (!user.extra().isEmpty()) {
            ObjectNode extra = node.putObject("extra");
            user.extra().forEach((key, values) -> values.forEach(extra.putArray(key)::add));
        }
        return node;
    }

    private static String stringField(JsonNode node, String field) {
        return node.path(field).asString("");
    }

    private static void putIfNotEmpty(ObjectNode node, String field, String value) {
        if (!value.isEmpty()) {
            node.put(field, value);
        }
    }
}

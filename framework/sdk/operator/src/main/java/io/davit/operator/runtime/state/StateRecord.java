package io.davit.operator.runtime.state;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.runtime.api.Digest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What an operator has done outside the cluster for one resource. It is a view of a JSON tree, so that the entries of
 * other releases are preserved.
 */
public final class StateRecord {

    private static final int MAX_CLEANUP_INPUTS_BYTES = 64 << 10;

    /** In Base64, copies and calls together take two thirds of the 256 KiB that Kubernetes allows for annotations. */
    private static final int MAX_CALL_RESULTS_BYTES = 64 << 10;

    private static final String CALLS_FIELD = "calls";
    private static final String FINISHED_CLEANUPS_FIELD = "cleaned";
    private static final String CLEANUP_INPUTS_FIELD = "copies";
    private static final String EPOCH_FIELD = "epoch";
    private static final String IDEMPOTENCY_KEY_FIELD = "idempotencyKey";
    private static final String RESULT_FIELD = "result";
    private static final String REVISION_FIELD = "revision";

    private final ObjectNode json;

    private StateRecord(ObjectNode json) {
        this.json = json;
    }

    public static StateRecord empty() {
        return new StateRecord(JsonNodeFactory.instance.objectNode());
    }

    static StateRecord parse(byte[] bytes) throws IOException {
        return new StateRecord(ResultCodec.MAPPER.readValue(bytes, ObjectNode.class));
    }

    private static int utf8Length(String value) {
        return value.getBytes(StandardCharsets.UTF_8).length;
    }

    byte[] toBytes() {
        return json.toString().getBytes(StandardCharsets.UTF_8);
    }

    boolean exceedsResultSizeLimit() {
        return utf8Length(json.path(CALLS_FIELD).toString()) > MAX_CALL_RESULTS_BYTES;
    }

    public StateRecord copy() {
        return new StateRecord(json.deepCopy());
    }

    boolean hasSameContent(StateRecord other) {
        // Unlike equals, this ignores whether a number was parsed as an int or a long.
        return Digest.compute(json) == Digest.compute(other.json);
    }

    long revision() {
        return json.path(REVISION_FIELD).asLong();
    }

    /** Returns whether the record has been stored, which happens when the operator first accepts the resource. */
    public boolean isPersisted() {
        return revision() > 0;
    }

    /** Increments the revision, which makes the record differ from the stored one. */
    public void incrementRevision() {
        json.put(REVISION_FIELD, revision() + 1);
    }

    /** Returns the methods that may have been called. */
    public Stream<String> startedMethods() {
        return json.path(CALLS_FIELD).propertyStream().map(Map.Entry::getKey);
    }

    public boolean hasStarted(String method) {
        return json.path(CALLS_FIELD).has(method);
    }

    /** Records the intent to call a method. The key is derived from the UID, so that it survives even the loss of the record. */
    public void markStarted(String method, String uid) {
        if (!hasStarted(method)) {
            String seed = uid + "/" + method + "/" + json.path(EPOCH_FIELD).asInt();
            getOrCreateCallNode(method)
                    .put(
                            IDEMPOTENCY_KEY_FIELD,
                            UUID.nameUUIDFromBytes(seed.getBytes(StandardCharsets.UTF_8))
                                    .toString());
        }
    }

    public String idempotencyKey(String method) {
        return json.path(CALLS_FIELD).path(method).path(IDEMPOTENCY_KEY_FIELD).asText();
    }

    /** Returns the JSON of the method's last result. */
    public Optional<String> result(String method) {
        return Optional.ofNullable(
                json.path(CALLS_FIELD).path(method).path(RESULT_FIELD).textValue());
    }

    /** @param result null if the last result cannot be stored, so that an older one does not stand in for it */
    public void setResult(String method, @Nullable String result) {
        getOrCreateCallNode(method).put(RESULT_FIELD, result);
    }

    /** Returns a copy of something that a cleanup needs, and that may be changed or deleted first. */
    public JsonNode savedCleanupInput(String name) {
        return json.path(CLEANUP_INPUTS_FIELD).path(name);
    }

    /** Stores a copy, and returns false if it has just become too large. */
    public boolean trySaveCleanupInput(String name, JsonNode value) {
        boolean alreadyTooLarge = savedCleanupInput(name).isNull();
        ObjectNode copies = json.withObjectProperty(CLEANUP_INPUTS_FIELD).set(name, value);
        if (utf8Length(copies.toString()) <= MAX_CLEANUP_INPUTS_BYTES) {
            return true;
        }
        copies.putNull(name);
        return alreadyTooLarge;
    }

    public boolean isCleanupFinished(String cleanup) {
        return json.path(FINISHED_CLEANUPS_FIELD).has(cleanup);
    }

    /** Returns whether a finished cleanup has undone the method's work. */
    public boolean isCleanedUp(String method) {
        return json.path(FINISHED_CLEANUPS_FIELD)
                .valueStream()
                .flatMap(JsonNode::valueStream)
                .anyMatch(each -> each.asText().equals(method));
    }

    /** Records a finished cleanup. The results remain, because later cleanups may take them. */
    public void markCleanupFinished(String cleanup, List<String> methods) {
        methods.forEach(json.withObjectProperty(FINISHED_CLEANUPS_FIELD).putArray(cleanup)::add);
    }

    /** Resets the state of the methods that were cleaned up, so that they start over with new idempotency keys. */
    public void resetFinishedCleanups() {
        JsonNode cleaned = json.remove(FINISHED_CLEANUPS_FIELD);
        if (cleaned != null) {
            cleaned.valueStream()
                    .flatMap(JsonNode::valueStream)
                    .forEach(method -> json.withObjectProperty(CALLS_FIELD).remove(method.asText()));
            json.put(EPOCH_FIELD, json.path(EPOCH_FIELD).asInt() + 1);
        }
    }

    private ObjectNode getOrCreateCallNode(String method) {
        return json.withObjectProperty(CALLS_FIELD).withObjectProperty(method);
    }
}

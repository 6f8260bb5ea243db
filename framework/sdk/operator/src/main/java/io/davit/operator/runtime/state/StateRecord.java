package io.davit.operator.runtime.state;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.runtime.api.Digest;
import io.davit.operator.runtime.api.JsonStrings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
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
    private static final String ARGUMENTS_FIELD = "arguments";
    private static final String REVISION_FIELD = "revision";

    private static final String MILESTONE_FIELD = "milestone";
    private static final String RESETS_FIELD = "resets";
    private static final String REPLACES_LOST_FIELD = "replacesLost";
    private static final String CONFIRMED_UID_FIELD = "uid";
    private static final String CONFIRMED_REWIND_FIELD = "rewind";
    private static final String CLEANING_FIELD = "cleaning";
    private static final String UNSTORABLE_FIELD = "unstorable";

    private final ObjectNode json;

    private StateRecord(ObjectNode json) {
        this.json = json;
    }

    public static StateRecord empty() {
        return new StateRecord(JsonNodeFactory.instance.objectNode());
    }

    /** Returns an empty record that supersedes a lost one. Its first idempotency keys are those of the lost one. */
    public static StateRecord replacingLost(long lostMilestone) {
        StateRecord record = empty();
        record.json
                .put(REPLACES_LOST_FIELD, true)
                .put(MILESTONE_FIELD, lostMilestone + 1)
                .put(RESETS_FIELD, lostMilestone + 1);
        return record;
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

    /** Returns the JSON of this record with other strings in the results and in the copies for cleanups. */
    String withStringsReplaced(UnaryOperator<String> replacement) {
        ObjectNode copy = json.deepCopy();
        JsonStrings.replace(copy.path(CLEANUP_INPUTS_FIELD), replacement);
        for (JsonNode call : copy.path(CALLS_FIELD)) {
            if (call.path(RESULT_FIELD).isTextual()) {
                try {
                    JsonNode result =
                            ResultCodec.MAPPER.readTree(call.path(RESULT_FIELD).asText());
                    ((ObjectNode) call)
                            .put(
                                    RESULT_FIELD,
                                    JsonStrings.replace(result, replacement).toString());
                } catch (IOException e) {
                    ((ObjectNode) call).put(RESULT_FIELD, "redacted"); // as unreadable as before
                }
            }
        }
        return copy.toString();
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

    /** Returns a number that grows whenever an older copy of the record could cause a duplicate or a leak. */
    public long milestone() {
        return json.path(MILESTONE_FIELD).asLong();
    }

    boolean isOlderThan(StateRecord other) {
        return milestone() == other.milestone() ? revision() < other.revision() : milestone() < other.milestone();
    }

    /** Returns a number that changes whenever the results that a replica holds in memory become invalid. */
    public long resetCount() {
        return json.path(RESETS_FIELD).asLong();
    }

    private void increment(String counter) {
        json.put(counter, json.path(counter).asLong() + 1);
    }

    /** Returns whether the keys may differ from those of the existing work, because they only replace a lost record's. */
    public boolean hasGuessedKeys() {
        return json.has(REPLACES_LOST_FIELD) && !json.has(EPOCH_FIELD);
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
            ObjectNode call = getOrCreateCallNode(method)
                    .put(
                            IDEMPOTENCY_KEY_FIELD,
                            deriveKey(uid, method, json.path(EPOCH_FIELD).asInt()));
            if (json.has(REPLACES_LOST_FIELD)) {
                call.put(CONFIRMED_UID_FIELD, "");
            }
            increment(MILESTONE_FIELD);
        }
    }

    private static String deriveKey(String uid, String method, int epoch) {
        return UUID.nameUUIDFromBytes((uid + "/" + method + "/" + epoch).getBytes(StandardCharsets.UTF_8))
                .toString();
    }

    /** Returns whether the method's work may have been deleted: by an interrupted cleanup, or with a resource that had another UID. */
    public boolean isRestored(String method, String uid) {
        if (!hasStarted(method)) {
            return false;
        }
        JsonNode confirmed = json.path(CALLS_FIELD).path(method).path(CONFIRMED_UID_FIELD);
        boolean sameResource = confirmed.isTextual()
                ? confirmed.asText().equals(uid)
                : IntStream.rangeClosed(0, json.path(EPOCH_FIELD).asInt())
                        .anyMatch(epoch -> deriveKey(uid, method, epoch).equals(idempotencyKey(method)));
        return !sameResource || hasCleanupStarted(method);
    }

    /** Records that the method's work exists. */
    public void confirm(String method, String uid) {
        if (isRestored(method, uid)) {
            getOrCreateCallNode(method).put(CONFIRMED_UID_FIELD, uid).remove(CLEANING_FIELD);
        }
    }

    /** Returns whether the entry is older than a rewind of the store, which may have lost the record of its cleanup. */
    public boolean predatesRewind(String method, String rewind) {
        return hasStarted(method)
                && !rewind.isEmpty()
                && !json.path(CALLS_FIELD)
                        .path(method)
                        .path(CONFIRMED_REWIND_FIELD)
                        .asText()
                        .equals(rewind);
    }

    /** Records that the entry is valid since a rewind of the store. */
    public void confirmSinceRewind(String method, String rewind) {
        if (predatesRewind(method, rewind)) {
            getOrCreateCallNode(method).put(CONFIRMED_REWIND_FIELD, rewind);
        }
    }

    /** Discards the method's entry, so that it starts over with a new idempotency key. */
    public void forget(String method) {
        if (hasStarted(method)) {
            discardGone(method);
            increment(RESETS_FIELD);
        }
    }

    /** Like {@link #forget}, but for a call that has just failed, whose retry delay still applies. */
    public void discardGone(String method) {
        json.withObjectProperty(CALLS_FIELD).remove(method);
        increment(EPOCH_FIELD);
        increment(MILESTONE_FIELD);
    }

    /** Moves an entry, with its result and idempotency key. */
    public void rename(String method, String newName) {
        ObjectNode calls = json.withObjectProperty(CALLS_FIELD);
        calls.set(newName, calls.remove(method));
        for (JsonNode undone : json.path(FINISHED_CLEANUPS_FIELD)) {
            if (undone.valueStream().anyMatch(each -> each.asText().equals(method))) {
                ((ArrayNode) undone).add(newName);
            }
        }
        increment(EPOCH_FIELD);
        increment(RESETS_FIELD);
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
        if (result != null && result(method).isEmpty()) {
            increment(MILESTONE_FIELD);
        }
        getOrCreateCallNode(method).put(RESULT_FIELD, result).remove(UNSTORABLE_FIELD);
    }

    /** Records the digest of the arguments for which the method has returned its stored result. */
    public void setArguments(String method, long digest) {
        getOrCreateCallNode(method).put(ARGUMENTS_FIELD, withResult(method, digest));
    }

    public boolean hasResultFor(String method, long arguments) {
        JsonNode stored = json.path(CALLS_FIELD).path(method).path(ARGUMENTS_FIELD);
        return stored.isNumber() && stored.asLong() == withResult(method, arguments);
    }

    /** An earlier release or an administrator replaces a result, and leaves the digest as it is. */
    private long withResult(String method, long arguments) {
        return Digest.compute(json.arrayNode().add(arguments).add(result(method).orElse(null)));
    }

    /** Records that the method has returned a result that cannot be stored. */
    public void markResultUnstorable(String method) {
        getOrCreateCallNode(method).put(UNSTORABLE_FIELD, true);
    }

    public boolean hasOnlyUnstorableResult(String method) {
        return json.path(CALLS_FIELD).path(method).has(UNSTORABLE_FIELD)
                && result(method).isEmpty();
    }

    public Stream<String> savedCleanupInputNames() {
        return json.path(CLEANUP_INPUTS_FIELD).propertyStream().map(Map.Entry::getKey);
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

    /** Records the intent to undo the method's work. */
    public void markCleanupStarted(String method) {
        if (hasStarted(method)) {
            getOrCreateCallNode(method).put(CLEANING_FIELD, true);
        }
    }

    public boolean hasCleanupStarted(String method) {
        return json.path(CALLS_FIELD).path(method).has(CLEANING_FIELD);
    }

    /** Returns the methods whose work may exist. */
    public Stream<String> methodsWithWork() {
        return startedMethods().filter(method -> !isCleanedUp(method));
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
            cleaned.valueStream().flatMap(JsonNode::valueStream).forEach(method -> forget(method.asText()));
        }
    }

    private ObjectNode getOrCreateCallNode(String method) {
        return json.withObjectProperty(CALLS_FIELD).withObjectProperty(method);
    }
}

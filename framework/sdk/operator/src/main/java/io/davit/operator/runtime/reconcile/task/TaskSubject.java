package io.davit.operator.runtime.reconcile.task;

import com.fasterxml.jackson.databind.node.TextNode;
import io.davit.operator.cache.Key;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.Digest;
import io.davit.operator.runtime.state.StateRecord;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The external work against which a task runs: that of one resource, under one idempotency key for each method. It is stored
 * with the task's outcome, which counts only as long as that work is the resource's. All methods are pure.
 *
 * @param resource a digest of the resource's namespace and name
 * @param keysByMethod digests of the methods' names and keys. The key is empty for a method that has none.
 * @param certain whether a different key proves that the work was replaced
 * @param awaitsStatus whether the resource's status is still that of a run against other work
 */
public record TaskSubject(
        String resource, SortedMap<String, String> keysByMethod, boolean certain, boolean awaitsStatus) {
    public static final TaskSubject ANOTHER_RESOURCE = new TaskSubject("other", new TreeMap<>(), true, false);

    private static final String PREFIX = "Keys:";
    private static final String AWAITS_STATUS = ",new";

    public static TaskSubject of(Key resource, List<Step> methods, StateRecord record) {
        SortedMap<String, String> keys = new TreeMap<>();
        for (Step method : methods) {
            String key = record.idempotencyKey(method.stateKey());
            keys.put(digest(method.stateKey()), key.isEmpty() ? "" : digest(key));
        }
        return new TaskSubject(digest(resource.toString()), keys, !record.hasGuessedKeys(), false);
    }

    private static String digest(String text) {
        return HexFormat.of().toHexDigits((int) Digest.compute(TextNode.valueOf(text)));
    }

    TaskSubject awaitingStatus(boolean value) {
        return new TaskSubject(resource, keysByMethod, certain, value);
    }

    /** A method that the task has gained or lost since it ran changes nothing. */
    boolean replaces(TaskSubject earlier) {
        return !resource.equals(earlier.resource)
                || (certain
                        && earlier.keysByMethod.entrySet().stream()
                                .anyMatch(each -> !each.getValue()
                                        .equals(keysByMethod.getOrDefault(each.getKey(), each.getValue()))));
    }

    /** Returns a condition's reason, such as {@code Keys:1c9e04b7,5d41402a:bc4b2a76}. */
    String toReason() {
        return PREFIX
                + resource
                + keysByMethod.entrySet().stream()
                        .filter(each -> !each.getValue().isEmpty())
                        .map(each -> "," + each.getKey() + ":" + each.getValue())
                        .collect(Collectors.joining())
                + (awaitsStatus ? AWAITS_STATUS : "");
    }

    static Optional<TaskSubject> parse(String reason) {
        if (!reason.startsWith(PREFIX)) {
            return Optional.empty();
        }
        String[] parts = reason.substring(PREFIX.length()).split(",", -1);
        SortedMap<String, String> keys = new TreeMap<>();
        Stream.of(parts)
                .map(part -> part.split(":", -1))
                .filter(pair -> pair.length == 2)
                .forEach(pair -> keys.put(pair[0], pair[1]));
        return Optional.of(new TaskSubject(parts[0], keys, true, reason.endsWith(AWAITS_STATUS)));
    }
}

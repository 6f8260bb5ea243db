package io.davit.patch.managed;

import io.davit.model.json.Json;
import io.davit.patch.fields.FieldSet;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * One entry of {@code managedFields}.
 *
 * @param operation {@code Apply} or {@code Update}
 * @param apiVersion the API version to which the field paths refer
 * @param time the time of the manager's last write; empty if unknown
 */
public record Manager(
        String name, String operation, String apiVersion, String subresource, String time, FieldSet fields) {

    private static final String APPLY_OPERATION = "Apply";
    private static final String UPDATE_OPERATION = "Update";

    /** The order of the entries in {@code managedFields}. */
    static final Comparator<Manager> ENTRY_ORDER = Comparator.comparing(Manager::operation)
            .thenComparing(Manager::time)
            .thenComparing(Manager::name)
            .thenComparing(Manager::apiVersion)
            .thenComparing(Manager::subresource);

    /**
     * The identity of a manager. An applier is the same across API versions, whereas an updater has one identity per
     * version.
     */
    record Id(String name, String operation, String apiVersion, String subresource) implements Comparable<Id> {

        private static final Comparator<Id> ORDER = Comparator.comparing(Id::name)
                .thenComparing(Id::operation)
                .thenComparing(Id::apiVersion)
                .thenComparing(Id::subresource);

        @Override
        public int compareTo(Id other) {
            return ORDER.compare(this, other);
        }
    }

    /** Creates an Apply manager without fields. */
    public static Manager applier(String name, String apiVersion, String subresource) {
        return new Manager(name, APPLY_OPERATION, apiVersion, subresource, "", new FieldSet());
    }

    /** Creates an Update manager without fields. */
    public static Manager updater(String name, String apiVersion, String subresource) {
        return new Manager(name, UPDATE_OPERATION, apiVersion, subresource, "", new FieldSet());
    }

    /** Parses an entry of {@code managedFields}; returns null if it is malformed. */
    static @Nullable Manager parse(JsonNode entry) {
        JsonNode fieldsV1 = entry.path("fieldsV1");
        FieldSet fields = fieldsV1.isMissingNode() || fieldsV1.isNull()
                ? new FieldSet()
                : fieldsV1.isObject() ? FieldSet.parse(fieldsV1) : null;
        String operation = stringField(entry, "operation");
        boolean isValidOperation = operation.equals(APPLY_OPERATION) || operation.equals(UPDATE_OPERATION);
        if (fields == null
                || !isValidOperation
                || stringField(entry, "apiVersion").isEmpty()
                || !stringField(entry, "fieldsType").equals("FieldsV1")) {
            return null;
        }
        return new Manager(
                stringField(entry, "manager"),
                operation,
                stringField(entry, "apiVersion"),
                stringField(entry, "subresource"),
                stringField(entry, "time"),
                fields);
    }

    private static String stringField(JsonNode entry, String field) {
        return entry.path(field).asString("");
    }

    ObjectNode toJson() {
        ObjectNode json = Json.object();
        putIfNotEmpty(json, "manager", name);
        putIfNotEmpty(json, "operation", operation);
        putIfNotEmpty(json, "apiVersion", apiVersion);
        putIfNotEmpty(json, "time", time);
        json.put("fieldsType", "FieldsV1");
        json.set("fieldsV1", fields.fieldsV1());
        putIfNotEmpty(json, "subresource", subresource);
        return json;
    }

    private static void putIfNotEmpty(ObjectNode json, String field, String value) {
        if (!value.isEmpty()) {
            json.put(field, value);
        }
    }

    Id id() {
        return new Id(name, operation, isApplier() ? "" : apiVersion, subresource);
    }

    boolean isApplier() {
        return operation.equals(APPLY_OPERATION);
    }

    Manager withFields(FieldSet newFields) {
        return new Manager(name, operation, apiVersion, subresource, time, newFields);
    }

    Manager withTime(String timestamp) {
        return new Manager(name, operation, apiVersion, subresource, timestamp, fields);
    }

    /** Describes the manager for a conflict message. */
    String describe() {
        String quoted = Json.quote(name);
        String location = subresource.isEmpty() ? quoted : quoted + " with subresource " + Json.quote(subresource);
        return isApplier() ? location : location + " using " + apiVersion;
    }
}

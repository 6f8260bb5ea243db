package io.davit.backup.content;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeType;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/** Describes the fields in which an object differs from its backup, such as {@code spec.replicas (2, was 3)}. */
public final class FieldDiff {

    private static final int MAX_DIFFERENCES = 5;
    private static final int MAX_VALUE_LENGTH = 40;
    private static final int MAX_DETAILED_DIFFERENCES = 20;
    private static final int MAX_DETAILED_VALUE_LENGTH = 160;

    private final boolean redactValues;
    private final boolean ignoreAdditions;
    private final boolean detailed;
    private final List<String> differences = new ArrayList<>();
    private int omittedCount;

    private FieldDiff(boolean redactValues, boolean ignoreAdditions, boolean detailed) {
        this.detailed = detailed;
        this.redactValues = redactValues;
        this.ignoreAdditions = ignoreAdditions;
    }

    /**
     * Returns the first few differences.
     *
     * @param redactValues whether to omit the values
     */
    public static List<String> diff(JsonNode backup, JsonNode existing, boolean redactValues) {
        FieldDiff fieldDiff = new FieldDiff(redactValues, false, false);
        fieldDiff.compare("", backup, existing);
        return fieldDiff.differences;
    }

    /**
     * Returns the first few fields of the backup that are missing or changed in a recreated object. Fields that the API
     * server added, such as newer defaults, are ignored.
     */
    public static List<String> lostFields(JsonNode backup, JsonNode created, boolean redactValues) {
        FieldDiff fieldDiff = new FieldDiff(redactValues, true, false);
        fieldDiff.compare("", backup, created);
        return fieldDiff.differences;
    }

    /** Returns the changed values one by one, also within added and removed maps and lists, and counts the rest. */
    public static List<String> detailedDiff(JsonNode backup, JsonNode changed, boolean redactValues) {
        FieldDiff fieldDiff = new FieldDiff(redactValues, false, true);
        fieldDiff.compare("", backup, changed);
        if (fieldDiff.omittedCount > 0) {
            fieldDiff.differences.add("and %d more".formatted(fieldDiff.omittedCount));
        }
        return fieldDiff.differences;
    }

    private void compare(String path, JsonNode backup, JsonNode existing) {
        if ((!detailed && differences.size() == MAX_DIFFERENCES)
                || areEqual(backup, existing)
                || (ignoreAdditions && isUnset(backup))) {
            return;
        }
        if ((backup.isObject() && existing.isObject())
                || shouldCompareChildren(backup, existing, JsonNodeType.OBJECT)) {
            TreeSet<String> names = new TreeSet<>();
            backup.fieldNames().forEachRemaining(names::add);
            existing.fieldNames().forEachRemaining(names::add);
            for (String name : names) {
                compare(path.isEmpty() ? name : path + "." + name, backup.path(name), existing.path(name));
            }
        } else if (shouldCompareChildren(backup, existing, JsonNodeType.ARRAY)) {
            for (int i = 0; i < Math.max(backup.size(), existing.size()); i++) {
                compare(path + "[" + i + "]", backup.path(i), existing.path(i));
            }
        } else if (backup.isArray()
                && existing.isArray()
                && (ignoreAdditions ? backup.size() <= existing.size() : backup.size() == existing.size())) {
            for (int i = 0; i < backup.size(); i++) {
                compare(path + "[" + i + "]", backup.get(i), existing.get(i));
            }
        } else if (differences.size() == MAX_DETAILED_DIFFERENCES) {
            omittedCount++;
        } else {
            differences.add(
                    path + (redactValues ? "" : " (%s, was %s)".formatted(formatValue(existing), formatValue(backup))));
        }
    }

    private boolean shouldCompareChildren(JsonNode one, JsonNode other, JsonNodeType type) {
        return detailed
                && one.size() + other.size() > 0
                && (one.isMissingNode() || one.getNodeType() == type)
                && (other.isMissingNode() || other.getNodeType() == type);
    }

    /**
     * Returns whether the value is equivalent to an absent field. Kubernetes versions differ in which of these they
     * omit.
     */
    private static boolean isUnset(JsonNode value) {
        return value.isMissingNode()
                || value.isNull()
                || (value.isArray() && value.isEmpty())
                || (value.isObject() && value.valueStream().allMatch(FieldDiff::isUnset));
    }

    private static boolean areEqual(JsonNode one, JsonNode other) {
        return one.equals(other)
                || (one.isNumber() && other.isNumber() && one.decimalValue().compareTo(other.decimalValue()) == 0);
    }

    private String formatValue(JsonNode value) {
        if (value.isMissingNode()) {
            return "nothing";
        }
        if (value.isContainerNode()) {
            return value.size() + (value.isArray() ? " items" : " fields");
        }
        String text = value.asText();
        int maxLength = detailed ? MAX_DETAILED_VALUE_LENGTH : MAX_VALUE_LENGTH;
        return text.length() > maxLength ? text.substring(0, maxLength) + "…" : text;
    }
}

package io.davit.backup.content;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeType;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/** Describes the fields in which an object differs from its backup, such as {@code spec.replicas (2, was 3)}. */
public final class FieldDiff {

    private static final int MOST = 5;
    private static final int LONGEST = 40;
    private static final int MOST_DETAILED = 20;
    private static final int LONGEST_DETAILED = 160;

    private final boolean secret;
    private final boolean ignoreAdditions;
    private final boolean detailed;
    private final List<String> found = new ArrayList<>();
    private int omitted;

    private FieldDiff(boolean secret, boolean ignoreAdditions, boolean detailed) {
        this.detailed = detailed;
        this.secret = secret;
        this.ignoreAdditions = ignoreAdditions;
    }

    /**
     * Returns the first few differences.
     *
     * @param secret whether to omit the values
     */
    public static List<String> between(JsonNode backup, JsonNode present, boolean secret) {
        FieldDiff fieldDiff = new FieldDiff(secret, false, false);
        fieldDiff.compare("", backup, present);
        return fieldDiff.found;
    }

    /**
     * Returns the first few fields of the backup that are missing or changed in a recreated object. Fields that the API
     * server added, such as newer defaults, are ignored.
     */
    public static List<String> lost(JsonNode backup, JsonNode created, boolean secret) {
        FieldDiff fieldDiff = new FieldDiff(secret, true, false);
        fieldDiff.compare("", backup, created);
        return fieldDiff.found;
    }

    /** Returns the changed values one by one, also within added and removed maps and lists, and counts the rest. */
    public static List<String> detailed(JsonNode backup, JsonNode changed, boolean secret) {
        FieldDiff fieldDiff = new FieldDiff(secret, false, true);
        fieldDiff.compare("", backup, changed);
        if (fieldDiff.omitted > 0) {
            fieldDiff.found.add("and %d more".formatted(fieldDiff.omitted));
        }
        return fieldDiff.found;
    }

    private void compare(String path, JsonNode backup, JsonNode present) {
        if ((!detailed && found.size() == MOST) || same(backup, present) || (ignoreAdditions && isUnset(backup))) {
            return;
        }
        if ((backup.isObject() && present.isObject()) || expands(backup, present, JsonNodeType.OBJECT)) {
            TreeSet<String> names = new TreeSet<>();
            backup.fieldNames().forEachRemaining(names::add);
            present.fieldNames().forEachRemaining(names::add);
            for (String name : names) {
                compare(path.isEmpty() ? name : path + "." + name, backup.path(name), present.path(name));
            }
        } else if (expands(backup, present, JsonNodeType.ARRAY)) {
            for (int i = 0; i < Math.max(backup.size(), present.size()); i++) {
                compare(path + "[" + i + "]", backup.path(i), present.path(i));
            }
        } else if (backup.isArray()
                && present.isArray()
                && (ignoreAdditions ? backup.size() <= present.size() : backup.size() == present.size())) {
            for (int i = 0; i < backup.size(); i++) {
                compare(path + "[" + i + "]", backup.get(i), present.get(i));
            }
        } else if (found.size() == MOST_DETAILED) {
            omitted++;
        } else {
            found.add(path + (secret ? "" : " (%s, was %s)".formatted(value(present), value(backup))));
        }
    }

    private boolean expands(JsonNode one, JsonNode other, JsonNodeType type) {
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

    private static boolean same(JsonNode one, JsonNode other) {
        return one.equals(other)
                || (one.isNumber() && other.isNumber() && one.decimalValue().compareTo(other.decimalValue()) == 0);
    }

    private String value(JsonNode value) {
        if (value.isMissingNode()) {
            return "nothing";
        }
        if (value.isContainerNode()) {
            return value.size() + (value.isArray() ? " items" : " fields");
        }
        String text = value.asText();
        int longest = detailed ? LONGEST_DETAILED : LONGEST;
        return text.length() > longest ? text.substring(0, longest) + "…" : text;
    }
}

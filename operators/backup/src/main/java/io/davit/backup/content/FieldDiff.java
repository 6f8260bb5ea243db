package io.davit.backup.content;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/** Describes the fields in which an object differs from its backup, such as {@code spec.replicas (2, was 3)}. */
public final class FieldDiff {

    private static final int MOST = 5;
    private static final int LONGEST = 40;

    private final boolean secret;
    private final boolean ignoreAdditions;
    private final List<String> found = new ArrayList<>();

    private FieldDiff(boolean secret, boolean ignoreAdditions) {
        this.secret = secret;
        this.ignoreAdditions = ignoreAdditions;
    }

    /**
     * Returns the first few differences.
     *
     * @param secret whether to omit the values
     */
    public static List<String> between(JsonNode backup, JsonNode present, boolean secret) {
        FieldDiff fieldDiff = new FieldDiff(secret, false);
        fieldDiff.compare("", backup, present);
        return fieldDiff.found;
    }

    /**
     * Returns the first few fields of the backup that are missing or changed in a recreated object. Fields that the API
     * server added, such as newer defaults, are ignored.
     */
    public static List<String> lost(JsonNode backup, JsonNode created, boolean secret) {
        FieldDiff fieldDiff = new FieldDiff(secret, true);
        fieldDiff.compare("", backup, created);
        return fieldDiff.found;
    }

    private void compare(String path, JsonNode backup, JsonNode present) {
        if (found.size() == MOST || same(backup, present) || (ignoreAdditions && isUnset(backup))) {
            return;
        }
        if (backup.isObject() && present.isObject()) {
            TreeSet<String> names = new TreeSet<>();
            backup.fieldNames().forEachRemaining(names::add);
            present.fieldNames().forEachRemaining(names::add);
            for (String name : names) {
                compare(path.isEmpty() ? name : path + "." + name, backup.path(name), present.path(name));
            }
        } else if (backup.isArray()
                && present.isArray()
                && (ignoreAdditions ? backup.size() <= present.size() : backup.size() == present.size())) {
            for (int i = 0; i < backup.size(); i++) {
                compare(path + "[" + i + "]", backup.get(i), present.get(i));
            }
        } else {
            found.add(path + (secret ? "" : " (%s, was %s)".formatted(value(present), value(backup))));
        }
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

    private static String value(JsonNode value) {
        if (value.isMissingNode()) {
            return "nothing";
        }
        if (value.isContainerNode()) {
            return value.size() + (value.isArray() ? " items" : " fields");
        }
        String text = value.asText();
        return text.length() > LONGEST ? text.substring(0, LONGEST) + "…" : text;
    }
}

package io.davit.operator.runtime.apply;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Finds the desired fields whose live values differ, as paths such as {@code spec.template.spec.containers[0].image}.
 */
final class FieldDiff {

    private static final int MOST = 5;

    private FieldDiff() {}

    /** Returns the first few differing paths, ignoring fields that only the live object has. */
    static List<String> between(JsonNode desired, JsonNode present) {
        List<String> paths = new ArrayList<>();
        compare("", desired, present, paths);
        return paths;
    }

    private static void compare(String path, JsonNode desired, JsonNode present, List<String> paths) {
        if (paths.size() == MOST || desired.equals(present)) {
            return;
        }
        if (desired.isObject() && present.isObject()) {
            for (Map.Entry<String, JsonNode> field : desired.properties()) {
                JsonNode other = present.path(field.getKey());
                compare(path.isEmpty() ? field.getKey() : path + "." + field.getKey(), field.getValue(), other, paths);
            }
        } else if (desired.isArray() && present.isArray() && desired.size() <= present.size()) {
            for (int i = 0; i < desired.size(); i++) {
                compare(path + "[" + i + "]", desired.get(i), present.get(i), paths);
            }
        } else {
            paths.add(path);
        }
    }
}

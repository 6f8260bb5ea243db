package io.davit.operator.runtime.apply;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Finds the desired fields whose live values differ, as paths such as {@code spec.template.spec.containers[0].image}.
 */
public final class FieldDiff {

    private static final int MAX_PATHS = 5;

    private FieldDiff() {}

    /** Returns the first few differing paths, ignoring fields that only the live object has. */
    public static List<String> findChangedPaths(JsonNode desired, JsonNode live) {
        List<String> paths = new ArrayList<>();
        collectChangedPaths("", desired, live, paths);
        return paths;
    }

    private static void collectChangedPaths(String path, JsonNode desired, JsonNode live, List<String> paths) {
        if (paths.size() == MAX_PATHS || desired.equals(live)) {
            return;
        }
        if (desired.isObject() && live.isObject()) {
            for (Map.Entry<String, JsonNode> field : desired.properties()) {
                JsonNode other = live.path(field.getKey());
                collectChangedPaths(
                        path.isEmpty() ? field.getKey() : path + "." + field.getKey(), field.getValue(), other, paths);
            }
        } else if (desired.isArray() && live.isArray() && desired.size() <= live.size()) {
            for (int i = 0; i < desired.size(); i++) {
                collectChangedPaths(path + "[" + i + "]", desired.get(i), live.get(i), paths);
            }
        } else {
            paths.add(path);
        }
    }
}

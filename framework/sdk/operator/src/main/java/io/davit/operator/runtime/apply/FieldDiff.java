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
        return findChangedPaths(desired, live, desired);
    }

    /** @param stored what the API server has made of the desired fields, such as {@code 500m} of {@code 0.5} */
    static List<String> findChangedPaths(JsonNode desired, JsonNode live, JsonNode stored) {
        List<String> paths = new ArrayList<>();
        collectChangedPaths("", desired, live, stored, paths);
        return paths;
    }

    private static void collectChangedPaths(
            String path, JsonNode desired, JsonNode live, JsonNode stored, List<String> paths) {
        if (paths.size() == MAX_PATHS || desired.equals(live) || stored.equals(live)) {
            return;
        }
        if (desired.isObject() && live.isObject()) {
            for (Map.Entry<String, JsonNode> field : desired.properties()) {
                String name = field.getKey();
                collectChangedPaths(
                        path.isEmpty() ? name : path + "." + name,
                        field.getValue(),
                        live.path(name),
                        stored.path(name),
                        paths);
            }
        } else if (desired.isArray() && live.isArray() && desired.size() <= live.size()) {
            for (int i = 0; i < desired.size(); i++) {
                collectChangedPaths(path + "[" + i + "]", desired.get(i), live.get(i), stored.path(i), paths);
            }
        } else {
            paths.add(path);
        }
    }
}

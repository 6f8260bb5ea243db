package io.davit.patch.diff;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Redacts Secret values in a diff, while still showing which keys changed. The values of all annotations count as
 * secret, because kubectl and other tools store a copy of the manifest in one.
 */
public final class SecretRedaction {

    private static final Set<String> SECRET_FIELDS = Set.of("data", "stringData");

    private SecretRedaction() {}

    public static List<FieldChange> redactChanges(List<FieldChange> changes) {
        List<FieldChange> retained = new ArrayList<>();
        for (FieldChange change : changes) {
            String root = fieldNameAt(change.path(), 0);
            if (SECRET_FIELDS.contains(root)) {
                redactEachKey(change, 1, retained);
            } else if (root.equals("metadata") && fieldNameAt(change.path(), 1).equals("annotations")) {
                redactEachKey(change, 2, retained);
            } else {
                retained.add(change);
            }
        }
        return retained;
    }

    /** Splits an added or removed map, whose path has the given length, into one change per key. */
    private static void redactEachKey(FieldChange change, int mapDepth, List<FieldChange> result) {
        if (change.path().size() > mapDepth || !(isMapOrAbsent(change.before()) && isMapOrAbsent(change.after()))) {
            result.add(change.asRedacted());
            return;
        }
        for (FieldChange each : splitByKey(change)) {
            result.add(each.asRedacted());
        }
    }

    private static List<FieldChange> splitByKey(FieldChange change) {
        Set<String> names = new LinkedHashSet<>();
        for (JsonNode side : new JsonNode[] {orEmpty(change.before()), orEmpty(change.after())}) {
            names.addAll(side.propertyNames());
        }
        List<FieldChange> members = new ArrayList<>();
        for (String name : names) {
            List<FieldPathSegment> path = new ArrayList<>(change.path());
            path.add(new FieldPathSegment.Field(name));
            members.add(new FieldChange(
                    path,
                    orEmpty(change.before()).get(name),
                    orEmpty(change.after()).get(name),
                    false));
        }
        return members;
    }

    private static boolean isMapOrAbsent(@Nullable JsonNode node) {
        return node == null || node instanceof ObjectNode;
    }

    private static JsonNode orEmpty(@Nullable JsonNode node) {
        return node == null ? io.davit.model.json.Json.object() : node;
    }

    private static String fieldNameAt(List<FieldPathSegment> path, int index) {
        return path.size() > index && path.get(index) instanceof FieldPathSegment.Field member ? member.name() : "";
    }
}

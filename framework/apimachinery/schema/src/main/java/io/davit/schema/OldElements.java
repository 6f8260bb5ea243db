package io.davit.schema;

import io.davit.model.json.Json;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

/** Finds the old version of a list element by its keys, in lists of type {@code map}. Of several with the same keys, the first counts. */
public final class OldElements {

    private final List<String> listMapKeys;
    private final Map<String, JsonNode> elementsByKey = new HashMap<>();

    private OldElements(List<String> listMapKeys) {
        this.listMapKeys = listMapKeys;
    }

    /** Returns an empty index if the list is not a map list or had no old value. */
    public static OldElements of(@Nullable JsonNode old, Schema list) {
        boolean map = list.listType() == ListType.MAP && !list.listMapKeys().isEmpty();
        OldElements all = new OldElements(map ? list.listMapKeys() : List.of());
        if (map && old instanceof ArrayNode before) {
            for (JsonNode each : before) {
                String key = all.keyOf(each);
                if (key != null) {
                    all.elementsByKey.putIfAbsent(key, each);
                }
            }
        }
        return all;
    }

    /** Returns the old element with the same keys; null if there is none, or if the element lacks keys. */
    public @Nullable JsonNode like(JsonNode element) {
        String key = elementsByKey.isEmpty() ? null : keyOf(element);
        return key == null ? null : elementsByKey.get(key);
    }

    private @Nullable String keyOf(JsonNode element) {
        StringBuilder values = new StringBuilder();
        for (String name : listMapKeys) {
            JsonNode value = element.path(name);
            if (!value.isValueNode() || value.isNull()) {
                return null;
            }
            values.append(Json.text(value)).append(',');
        }
        return values.toString();
    }
}

package io.davit.cel.library;

import io.davit.cel.value.Failure;
import io.davit.cel.value.MapValue;
import io.davit.cel.value.PlainMap;
import io.davit.cel.value.Texts;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The functions with which two-variable comprehensions build maps. */
final class ComprehensionLibrary {

    private ComprehensionLibrary() {}

    static List<Function> functions() {
        return List.of(Function.named("cel.@mapInsert")
                .global(
                        "@mapInsert_map_key_value",
                        Types.map(Types.K, Types.V),
                        List.of(Types.map(Types.K, Types.V), Types.K, Types.V),
                        a -> {
                            PlainMap map = toAccumulator((MapValue) a[0]);
                            Failure duplicate = insert(map, a[1], a[2]);
                            return duplicate == null ? map : duplicate;
                        })
                .global(
                        "@mapInsert_map_map",
                        Types.map(Types.K, Types.V),
                        List.of(Types.map(Types.K, Types.V), Types.map(Types.K, Types.V)),
                        a -> {
                            PlainMap map = toAccumulator((MapValue) a[0]);
                            MapValue more = (MapValue) a[1];
                            for (Object key : more.keys()) {
                                Object value = more.find(key);
                                Failure duplicate = value == null ? null : insert(map, key, value);
                                if (duplicate != null) {
                                    return duplicate;
                                }
                            }
                            return map;
                        })
                .build());
    }

    /** Returns the accumulator map. Only macros call this, with a map that they created. */
    private static PlainMap toAccumulator(MapValue map) {
        return map instanceof PlainMap plain ? plain : new PlainMap();
    }

    private static @Nullable Failure insert(PlainMap map, Object key, Object value) {
        return map.add(key, value) ? null : new Failure("insert failed: key " + Texts.plain(key) + " already exists");
    }
}

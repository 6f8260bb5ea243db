package io.davit.kinds.type;

import io.davit.model.GroupVersionKind;
import io.davit.model.json.Json;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** A Go struct that defines a kind or a nested object. Its fields are loaded lazily. */
public final class StructType implements GoType {

    private final String name;
    private final String group;
    private final String version;
    private final Supplier<TypeReader.RawStruct> structLoader;
    private volatile @Nullable FieldTable fieldTable;

    /** The loaded content of a struct, with inlined structs flattened. */
    record FieldTable(
            List<Field> declaredFields,
            List<Field> fields,
            List<List<String>> enclosingStructNames,
            Map<String, Integer> indexes,
            String attributes) {}

    /**
     * @param structLoader loads the fields on first use
     */
    StructType(String name, String group, String version, Supplier<TypeReader.RawStruct> structLoader) {
        this.name = name;
        this.group = group;
        this.version = version;
        this.structLoader = structLoader;
    }

    /** Returns the definition name, such as {@code io.k8s.api.core.v1.PodSpec}. */
    public String name() {
        return name;
    }

    /** Returns the name without the package, such as {@code PodSpec}. */
    public String simpleName() {
        return name.substring(name.lastIndexOf('.') + 1);
    }

    /** Returns whether the type has {@code apiVersion} and {@code kind}. */
    public boolean isKind() {
        return !version.isEmpty();
    }

    /** Returns the group, version and kind. Kinds of {@code meta/v1} have the empty group. */
    public GroupVersionKind kind() {
        return new GroupVersionKind(group, version, simpleName());
    }

    /** Returns the name as Go prints it, such as {@code v1.PodSpec}. */
    @Override
    public String displayName() {
        return TypeReader.displayName(name);
    }

    /** Returns the JSON fields in struct order, with inlined structs flattened. */
    public List<Field> fields() {
        return fieldTable().fields;
    }

    /** Returns the fields as declared and as protobuf encodes them: an inlined struct is one field, named {@code -}. */
    public List<Field> declaredFields() {
        return fieldTable().declaredFields;
    }

    public @Nullable Field field(String jsonName) {
        int index = indexOf(jsonName);
        return index < 0 ? null : fields().get(index);
    }

    /** Returns the index of a field in {@link #fields()}, or -1 if there is none. The name is case-sensitive. */
    public int indexOf(String jsonName) {
        return fieldTable().indexes.getOrDefault(jsonName, -1);
    }

    /**
     * Returns the names of the inlined structs that enclose a field of {@link #fields()}, outermost first, for Go's
     * error messages.
     */
    public List<String> enclosingStructs(int index) {
        return fieldTable().enclosingStructNames.get(index);
    }

    /**
     * Returns the definition's OpenAPI attributes: {@code mapType}, {@code type}, {@code format}, {@code kind} and
     * {@code unions}.
     */
    public JsonNode attributes() {
        String text = fieldTable().attributes;
        return text.isEmpty() ? Json.object() : Json.parse(text);
    }

    private FieldTable fieldTable() {
        FieldTable cached = fieldTable;
        if (cached == null) {
            cached = loadFieldTable();
            fieldTable = cached;
        }
        return cached;
    }

    private FieldTable loadFieldTable() {
        TypeReader.RawStruct raw = structLoader.get();
        List<Field> all = new ArrayList<>();
        List<List<String>> enclosingStructNames = new ArrayList<>();
        for (Field field : raw.fields()) {
            if (field.isInline() && field.type() instanceof StructType inlined) {
                all.addAll(inlined.fields());
                for (int i = 0; i < inlined.fields().size(); i++) {
                    List<String> names = new ArrayList<>(List.of(inlined.simpleName()));
                    names.addAll(inlined.enclosingStructs(i));
                    enclosingStructNames.add(List.copyOf(names));
                }
            } else {
                all.add(field);
                enclosingStructNames.add(List.of());
            }
        }
        Map<String, Integer> indexes = new HashMap<>();
        for (int i = 0; i < all.size(); i++) {
            indexes.putIfAbsent(all.get(i).name(), i);
        }
        return new FieldTable(
                raw.fields(), List.copyOf(all), List.copyOf(enclosingStructNames), indexes, raw.attributes());
    }

    @Override
    public String toString() {
        return name;
    }
}

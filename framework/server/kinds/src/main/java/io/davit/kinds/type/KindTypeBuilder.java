package io.davit.kinds.type;

import io.davit.model.GroupVersionKind;
import io.davit.model.json.Json;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/** Builds the types of a kind, its list and its nested objects from declared field paths. */
final class KindTypeBuilder {

    private static final String META_PREFIX = "io.k8s.apimachinery.pkg.apis.meta.v1.";

    private final GroupVersionKind kind;
    private final Map<String, String> fields;
    private final TypeReader typeReader;
    private final List<StructType> structs = new ArrayList<>();

    private KindTypeBuilder(GroupVersionKind kind, Map<String, String> fields, TypeReader typeReader) {
        this.kind = kind;
        this.fields = fields;
        this.typeReader = typeReader;
    }

    static List<StructType> declare(GroupVersionKind kind, Map<String, String> fields, TypeReader types) {
        KindTypeBuilder declared = new KindTypeBuilder(kind, fields, types);
        List<Field> content = new ArrayList<>(declared.metadataFields("ObjectMeta"));
        content.addAll(declared.fieldsUnder("", kind.kind()));
        StructType object = declared.declareKind(kind.kind(), content);
        List<Field> list = new ArrayList<>(declared.metadataFields("ListMeta"));
        list.add(newField("items", new GoType.ListOf(object, "[]" + object.displayName()), 2));
        declared.declareKind(kind.kind() + "List", list);
        return declared.structs;
    }

    private List<Field> metadataFields(String metadata) {
        return List.of(
                newField("-", typeReader.resolveType(META_PREFIX + "TypeMeta"), 0),
                newField("metadata", typeReader.resolveType(META_PREFIX + metadata), 1));
    }

    /** Returns the fields directly under a path. Longer paths become nested objects. */
    private List<Field> fieldsUnder(String pathPrefix, String owner) {
        Set<String> names = new LinkedHashSet<>();
        fields.keySet().stream()
                .filter(path -> path.startsWith(pathPrefix))
                .forEach(path -> names.add(path.substring(pathPrefix.length()).split("\\.", 2)[0]));
        List<Field> members = new ArrayList<>();
        int number = pathPrefix.isEmpty() ? 2 : 1;
        for (String name : names) {
            String type = fields.get(pathPrefix + name);
            members.add(newField(
                    name,
                    type == null ? declareStruct(pathPrefix + name + ".", owner, name) : typeReader.resolveType(type),
                    number++));
        }
        return members;
    }

    private StructType declareStruct(String pathPrefix, String owner, String field) {
        String name = owner + field.substring(0, 1).toUpperCase(Locale.ROOT) + field.substring(1);
        return register(
                new StructType(definitionName(name), "", "", rawStructSupplier(fieldsUnder(pathPrefix, name), "")));
    }

    private StructType declareKind(String name, List<Field> content) {
        String attributes = Json.text(Json.object()
                .set(
                        "kind",
                        Json.object()
                                .put("group", kind.group())
                                .put("kind", name)
                                .put("version", kind.version())));
        return register(new StructType(
                definitionName(name), kind.group(), kind.version(), rawStructSupplier(content, attributes)));
    }

    private StructType register(StructType type) {
        structs.add(type);
        return type;
    }

    private static Supplier<TypeReader.RawStruct> rawStructSupplier(List<Field> fields, String attributes) {
        TypeReader.RawStruct raw = new TypeReader.RawStruct(List.copyOf(fields), attributes);
        return () -> raw;
    }

    private static Field newField(String name, GoType type, int number) {
        return new Field(name, type, !name.equals("items"), false, false, number, "");
    }

    /**
     * Returns the definition name by Kubernetes' convention, such as {@code com.example.toys.v1.Widget} for a kind of
     * {@code toys.example.com/v1}.
     */
    private String definitionName(String name) {
        List<String> words = new ArrayList<>(List.of(kind.group().split("\\.")));
        return String.join(".", words.reversed()) + "." + kind.version() + "." + name;
    }
}

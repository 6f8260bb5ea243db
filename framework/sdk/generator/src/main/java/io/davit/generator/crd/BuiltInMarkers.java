package io.davit.generator.crd;

import com.fasterxml.jackson.databind.node.TextNode;
import io.davit.kinds.type.Field;
import io.davit.kinds.type.GoType;
import io.davit.kinds.type.StructType;
import io.davit.kinds.type.TypeTable;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The required fields and merge strategies that Kubernetes declares for one of its types, and fabric8's class lacks. */
record BuiltInMarkers(StructType type) {

    static Optional<BuiltInMarkers> find(Class<?> modelClass) {
        String group = modelClass.getPackageName().replace(ObjectMeta.class.getPackageName(), "");
        Stream<String> packages = group.isEmpty()
                ? Stream.of("io.k8s.api.core.v1", "io.k8s.apimachinery.pkg.apis.meta.v1")
                : Stream.of("io.k8s.api" + group, "io.k8s.api" + group + ".v1");
        return packages.flatMap(
                        each -> Stream.ofNullable(TypeTable.get().findStruct(each + "." + modelClass.getSimpleName())))
                .findFirst()
                .map(BuiltInMarkers::new);
    }

    /** Returns whether the markers reject any value. */
    boolean restrictValues() {
        return type.fields().stream()
                .anyMatch(field -> field.required() || !listTypeOf(field).equals("atomic"));
    }

    void applyTo(JSONSchemaProps object) {
        object.setRequired(type.fields().stream()
                .filter(Field::required)
                .map(Field::name)
                .filter(object.getProperties()::containsKey)
                .sorted()
                .toList());
        if (type.attributes().has("mapType")) {
            object.setXKubernetesMapType(type.attributes().path("mapType").asString());
        }
    }

    void applyToFields(Map<String, JSONSchemaProps> schemas) {
        for (Field field : type.fields()) {
            JSONSchemaProps schema = schemas.get(field.name());
            if (schema == null) {
                continue;
            }
            if (field.attributes().has("mapType") && "object".equals(schema.getType())) {
                schema.setXKubernetesMapType(field.attributes().path("mapType").asString());
            }
            if (schema.getItems() != null && listTypeOf(field).equals("set")) {
                schema.setXKubernetesListType("set");
            }
            if (schema.getItems() != null && listTypeOf(field).equals("map")) {
                addListKeys(schema, field);
            }
        }
    }

    /** An optional key, such as the protocol of a port, needs its default. Without one, the list stays atomic. */
    private static void addListKeys(JSONSchemaProps list, Field field) {
        if (!(field.type() instanceof GoType.ListOf listType && listType.element() instanceof StructType element)) {
            return;
        }
        JSONSchemaProps items = list.getItems().getSchema();
        Map<String, JSONSchemaProps> properties = new TreeMap<>(items.getProperties());
        List<String> keys = field.stringListAttribute("listMapKeys");
        for (String name : keys) {
            Field key = element.field(name);
            if (key == null
                    || !properties.containsKey(name)
                    || !(key.required() || key.attributes().path("default3").isString())) {
                return;
            }
            if (!key.required()) {
                JSONSchemaProps defaulted = Schemas.string();
                defaulted.setDefault(
                        TextNode.valueOf(key.attributes().path("default3").asString()));
                properties.put(name, defaulted);
            }
        }
        items.setProperties(properties);
        Schemas.setListKeys(list, keys);
    }

    private static String listTypeOf(Field field) {
        return field.attributes().path("listType").asString("atomic");
    }
}

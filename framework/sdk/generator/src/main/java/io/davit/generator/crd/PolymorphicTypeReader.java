package io.davit.generator.crd;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.jsontype.NamedType;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import java.lang.reflect.Modifier;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Builds the schemas of polymorphic types, which are annotated with {@link JsonTypeInfo}. */
final class PolymorphicTypeReader {

    private final SchemaReader schemaReader;
    private final DeserializationConfig config;
    private final Diagnostics diagnostics;

    PolymorphicTypeReader(SchemaReader schemaReader, DeserializationConfig config, Diagnostics diagnostics) {
        this.schemaReader = schemaReader;
        this.config = config;
        this.diagnostics = diagnostics;
    }

    /** Returns the schema, or empty if the type is not polymorphic. */
    Optional<JSONSchemaProps> readSchema(JavaType type, SchemaPath schemaPath) {
        AnnotatedClass base = config.introspectClassAnnotations(type).getClassInfo();
        JsonTypeInfo info = base.getAnnotation(JsonTypeInfo.class);
        return info == null || info.use() == JsonTypeInfo.Id.NONE
                ? Optional.empty()
                : Optional.of(readSchema(type, base, info, schemaPath));
    }

    private JSONSchemaProps readSchema(JavaType type, AnnotatedClass base, JsonTypeInfo info, SchemaPath schemaPath) {
        String name = type.getRawClass().getSimpleName();
        boolean deduced = info.use() == JsonTypeInfo.Id.DEDUCTION;
        boolean usesNames = info.use() == JsonTypeInfo.Id.NAME || info.use() == JsonTypeInfo.Id.SIMPLE_NAME;
        if (!(deduced || usesNames)
                || info.include() == JsonTypeInfo.As.WRAPPER_ARRAY
                || info.include() == JsonTypeInfo.As.EXTERNAL_PROPERTY) {
            diagnostics.error(
                    "%s: a CRD cannot describe the @JsonTypeInfo of %s; use NAME with a property or a wrapper object, or DEDUCTION",
                    schemaPath, name);
            return Schemas.any();
        }
        List<UnionSchema.Variant> variants = subtypeNames(base, info).entrySet().stream()
                .map(each -> new UnionSchema.Variant(
                        each.getKey(),
                        each.getValue(),
                        subtypeSchema(type, each.getKey(), schemaPath),
                        each.getKey() == info.defaultImpl()))
                .toList();
        if (variants.isEmpty()) {
            diagnostics.error("%s: %s declares no subtypes; list them with @JsonSubTypes", schemaPath, name);
            return Schemas.any();
        }
        if (usesNames && info.include() == JsonTypeInfo.As.WRAPPER_OBJECT) {
            return wrapperSchema(variants);
        }
        String property = info.property().isEmpty() ? info.use().getDefaultPropertyName() : info.property();
        return new UnionSchema(variants, deduced ? null : property, schemaPath, diagnostics).schema();
    }

    private JSONSchemaProps subtypeSchema(JavaType base, Class<?> subtype, SchemaPath schemaPath) {
        return subtype == base.getRawClass()
                ? schemaReader.readBean(base, schemaPath)
                : schemaReader.readBean(
                        config.constructSpecializedType(base, subtype), schemaPath.enterType(base.getRawClass()));
    }

    /** Returns the concrete subtypes, each with the names that select it. */
    private Map<Class<?>, Set<String>> subtypeNames(AnnotatedClass base, JsonTypeInfo info) {
        Map<Class<?>, Set<String>> names = new TreeMap<>(Comparator.comparing(Class::getName));
        for (NamedType each : config.getSubtypeResolver().collectAndResolveSubtypesByTypeId(config, base)) {
            Class<?> subtype = each.getType();
            if (base.getRawType().isAssignableFrom(subtype) && !Modifier.isAbstract(subtype.getModifiers())) {
                names.computeIfAbsent(subtype, ignored -> new TreeSet<>())
                        .add(subtypeName(subtype, each.getName(), info));
            }
        }
        return names;
    }

    private static String subtypeName(Class<?> subtype, @Nullable String explicitName, JsonTypeInfo info) {
        if (explicitName != null) {
            return explicitName;
        }
        return info.use() == JsonTypeInfo.Id.SIMPLE_NAME
                ? subtype.getSimpleName()
                : subtype.getName().substring(subtype.getName().lastIndexOf('.') + 1);
    }

    /** Requires exactly one field, named after the subtype, as in a pod's volumes. */
    private static JSONSchemaProps wrapperSchema(List<UnionSchema.Variant> variants) {
        Map<String, JSONSchemaProps> fields = new TreeMap<>();
        variants.forEach(variant -> variant.names().forEach(name -> fields.put(name, variant.schema())));
        JSONSchemaProps schema = Schemas.object();
        schema.setProperties(fields);
        schema.setMinProperties(1L);
        schema.setMaxProperties(1L);
        return schema;
    }
}

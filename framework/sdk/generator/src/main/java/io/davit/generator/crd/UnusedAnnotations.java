package io.davit.generator.crd;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import io.davit.generator.constraint.Constraints;
import io.davit.operator.ListKeys;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.lang.reflect.ParameterizedType;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Warns about the annotations of a class that describe its values or its JSON form, but do not reach the schema. */
final class UnusedAnnotations {
    private final SerializationConfig config;
    private final Diagnostics diagnostics;
    private final Set<Class<?>> examined = new HashSet<>();

    UnusedAnnotations(SerializationConfig config, Diagnostics diagnostics) {
        this.config = config;
        this.diagnostics = diagnostics;
    }

    void report(JavaType type, SchemaPath schemaPath) {
        if (!isAuthored(type.getRawClass()) || !examined.add(type.getRawClass())) {
            return;
        }
        BeanDescription bean = config.introspect(type);
        List<BeanPropertyDefinition> properties = bean.findJsonValueAccessor() != null
                ? List.of()
                : bean.findProperties().stream()
                        .filter(BeanPropertyDefinition::couldSerialize)
                        .toList();
        Set<String> findings = new TreeSet<>();
        for (Class<?> owner = type.getRawClass(); owner != null && isAuthored(owner); owner = owner.getSuperclass()) {
            String name = owner.getSimpleName();
            describe(
                            name,
                            Stream.of(owner.getDeclaredAnnotations()).filter(Constraints::isBeanValidation),
                            "a constraint on a class runs only in the JVM; add a @ValidationRule")
                    .forEach(findings::add);
            describeJsonAnnotations(name, owner).forEach(findings::add);
            declarationsOf(owner)
                    .flatMap(each -> examine(name + "." + each.name(), each, properties))
                    .forEach(findings::add);
        }
        findings.forEach(finding -> diagnostics.warning("%s: the CRD ignores %s", schemaPath, finding));
    }

    private static boolean isAuthored(Class<?> type) {
        return !type.isPrimitive()
                && !type.getName().startsWith("java.")
                && !type.getName().startsWith("io.fabric8.");
    }

    /** A field, a method or a constructor parameter. */
    private record Declaration(String name, AnnotatedElement element, AnnotatedType type) {
        boolean belongsTo(BeanPropertyDefinition property) {
            return name.equals(property.getInternalName())
                    || Stream.of(property.getField(), property.getGetter(), property.getSetter())
                            .anyMatch(member -> member != null && element.equals(member.getAnnotated()));
        }
    }

    private static Stream<Declaration> declarationsOf(Class<?> type) {
        Stream<Declaration> fields = Stream.of(type.getDeclaredFields())
                .map(each -> new Declaration(each.getName(), each, each.getAnnotatedType()));
        Stream<Declaration> methods = Stream.of(type.getDeclaredMethods())
                .filter(each -> !each.isSynthetic())
                .map(each -> new Declaration(each.getName(), each, each.getAnnotatedReturnType()));
        Stream<Declaration> parameters = Stream.of(type.getDeclaredConstructors())
                .flatMap(each -> Stream.of(each.getParameters()))
                .filter(Parameter::isNamePresent)
                .map(each -> new Declaration(each.getName(), each, each.getAnnotatedType()));
        return Stream.of(fields, methods, parameters).flatMap(each -> each);
    }

    private static Stream<String> examine(
            String location, Declaration declaration, List<BeanPropertyDefinition> properties) {
        List<Annotation> used = properties.stream()
                .filter(declaration::belongsTo)
                .map(BeanPropertyDefinition::getAccessor)
                .flatMap(UnusedAnnotations::annotationsSeenThrough)
                .toList();
        Stream<Annotation> unused = Stream.concat(
                        Stream.of(declaration.element().getDeclaredAnnotations()), onTypeArguments(declaration.type()))
                .filter(each -> describesSchema(each) && !used.contains(each));
        String reason = properties.stream().anyMatch(declaration::belongsTo)
                ? "the getter lacks it; repeat it there, or use a record"
                : "that is not a JSON property; annotate the getter of one, or add a @ValidationRule";
        return Stream.of(
                        describe(location, unused, reason),
                        describe(
                                location,
                                onMapKeys(declaration.type()).filter(UnusedAnnotations::describesSchema),
                                "a schema cannot constrain the keys of a map; add a @ValidationRule"),
                        describeJsonAnnotations(location, declaration.element()))
                .flatMap(each -> each);
    }

    private static Stream<Annotation> annotationsSeenThrough(AnnotatedMember accessor) {
        AnnotatedType type = accessor.getAnnotated() instanceof Method getter
                ? getter.getAnnotatedReturnType()
                : ((Field) accessor.getAnnotated()).getAnnotatedType();
        return Stream.concat(
                StreamSupport.stream(accessor.getAllAnnotations().annotations().spliterator(), false),
                onTypeArguments(type));
    }

    private static boolean describesSchema(Annotation annotation) {
        return annotation instanceof ListKeys
                || annotation.annotationType().getName().startsWith("io.fabric8.")
                || Constraints.isBeanValidation(annotation);
    }

    private static Stream<AnnotatedType> typeArguments(AnnotatedType type) {
        return type instanceof AnnotatedParameterizedType generic
                ? Stream.of(generic.getAnnotatedActualTypeArguments())
                : Stream.empty();
    }

    private static Stream<Annotation> onTypeArguments(AnnotatedType type) {
        return typeArguments(type)
                .flatMap(each -> Stream.concat(Stream.of(each.getAnnotations()), onTypeArguments(each)));
    }

    private static Stream<Annotation> onMapKeys(AnnotatedType type) {
        boolean isMap = type.getType() instanceof ParameterizedType generic
                && Map.class.isAssignableFrom((Class<?>) generic.getRawType());
        return Stream.concat(
                typeArguments(type).limit(isMap ? 1 : 0).flatMap(key -> Stream.of(key.getAnnotations())),
                typeArguments(type).flatMap(UnusedAnnotations::onMapKeys));
    }

    private static Stream<String> describeJsonAnnotations(String location, AnnotatedElement element) {
        Stream<Annotation> jackson3 = Stream.of(element.getDeclaredAnnotations())
                .filter(each -> each.annotationType().getName().startsWith("tools.jackson."));
        return Stream.of(
                        describe(
                                location,
                                jackson3,
                                "the Kubernetes client uses Jackson 2; import it from com.fasterxml.jackson"),
                        describe(
                                location,
                                Stream.ofNullable(element.getDeclaredAnnotation(JsonAlias.class)),
                                "the API server knows only one name; rename a field in a new API version"),
                        describe(
                                location,
                                Stream.ofNullable(element.getDeclaredAnnotation(JsonFormat.class)),
                                "the schema has the type's standard format; remove it, or use a String"))
                .flatMap(each -> each);
    }

    private static Stream<String> describe(String location, Stream<Annotation> annotations, String reason) {
        return annotations.map(
                each -> "@%s on %s, because %s".formatted(each.annotationType().getSimpleName(), location, reason));
    }
}

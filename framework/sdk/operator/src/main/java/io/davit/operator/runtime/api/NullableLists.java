package io.davit.operator.runtime.api;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.AnnotatedMethod;
import com.fasterxml.jackson.databind.introspect.AnnotatedParameter;
import com.fasterxml.jackson.databind.introspect.NopAnnotationIntrospector;
import com.fasterxml.jackson.databind.type.TypeFactory;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Parameter;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.stream.Stream;

/** Reads an omitted list as null if it is declared with any annotation named {@code Nullable}. Other lists are empty. */
final class NullableLists extends NopAnnotationIntrospector {

    private static final long serialVersionUID = 1;

    @Override
    public JsonSetter.Value findSetterInfo(Annotated annotated) {
        return annotated instanceof AnnotatedMember member && isNullableList(member)
                ? JsonSetter.Value.forValueNulls(Nulls.SET)
                : JsonSetter.Value.empty();
    }

    private static boolean isNullableList(AnnotatedMember member) {
        if (member instanceof AnnotatedParameter parameter && parameter.getMember() instanceof Executable creator) {
            return isNullableList(creator.getParameters()[parameter.getIndex()]) || isNullableComponent(parameter);
        }
        if (member instanceof AnnotatedMethod setter && setter.getParameterCount() == 1) {
            return isNullableList(setter.getAnnotated().getParameters()[0]);
        }
        return member.getMember() instanceof Field field && isNullableList(field, field.getAnnotatedType());
    }

    /** An explicit canonical constructor need not repeat the annotations of the record's components. */
    private static boolean isNullableComponent(AnnotatedParameter parameter) {
        RecordComponent[] components = parameter.getDeclaringClass().getRecordComponents();
        if (components == null || components.length != parameter.getOwner().getParameterCount()) {
            return false;
        }
        RecordComponent component = components[parameter.getIndex()];
        return isNullableList(component.getAccessor(), component.getAnnotatedType());
    }

    private static boolean isNullableList(Parameter parameter) {
        return isNullableList(parameter, parameter.getAnnotatedType());
    }

    private static boolean isNullableList(AnnotatedElement declaration, AnnotatedType type) {
        return TypeFactory.rawClass(type.getType()) == List.class
                && Stream.concat(Stream.of(declaration.getAnnotations()), Stream.of(type.getAnnotations()))
                        .map(Annotation::annotationType)
                        .anyMatch(annotation -> annotation.getSimpleName().equals("Nullable"));
    }
}

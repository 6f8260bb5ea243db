package io.davit.generator.crd;

import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.JavaType;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A type with the annotations on its type arguments, as in {@code List<@NotBlank String>}.
 *
 * @param annotatedType the declared type, or null if it is unknown
 */
record DeclaredType(JavaType type, @Nullable AnnotatedType annotatedType) {

    static DeclaredType of(BeanProperty property) {
        AnnotatedElement member = property.getMember().getAnnotated();
        return new DeclaredType(
                property.getType(),
                switch (member) {
                    case Field field -> field.getAnnotatedType();
                    case Method method -> method.getAnnotatedReturnType();
                    default -> null;
                });
    }

    Class<?> rawClass() {
        return type.getRawClass();
    }

    /** Returns the element type, or the value type of a map. */
    DeclaredType contentType() {
        JavaType content = type.isContainerType() || type.isReferenceType()
                ? type.getContentType()
                : type.containedTypeOrUnknown(0);
        return new DeclaredType(content, typeArgument(type.isMapLikeType() ? 1 : 0));
    }

    private @Nullable AnnotatedType typeArgument(int index) {
        if (annotatedType instanceof java.lang.reflect.AnnotatedArrayType array) {
            return array.getAnnotatedGenericComponentType();
        }
        return annotatedType instanceof AnnotatedParameterizedType generic
                        && generic.getAnnotatedActualTypeArguments().length > index
                ? generic.getAnnotatedActualTypeArguments()[index]
                : null;
    }

    List<Annotation> annotations() {
        return annotatedType == null ? List.of() : List.of(annotatedType.getAnnotations());
    }
}

package io.davit.operator.runtime.api;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.CustomResource;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Copies plain data without serializing it: fabric8's model, records, the JDK's usual collections, and custom resources
 * that consist of these. A copy shares only immutable values with its original.
 */
public final class PlainCopy {

    private static final Set<Class<?>> IMMUTABLE_TYPES = Set.of(
            Boolean.class,
            Character.class,
            Byte.class,
            Short.class,
            Integer.class,
            Long.class,
            Float.class,
            Double.class,
            BigInteger.class,
            BigDecimal.class,
            URI.class,
            UUID.class);

    private static final Set<Class<?>> COLLECTION_TYPES =
            Set.of(ArrayList.class, HashSet.class, LinkedHashSet.class, HashMap.class, LinkedHashMap.class);

    private static final ClassValue<UnaryOperator<Object>> COPIERS = new ClassValue<>() {
        @Override
        protected UnaryOperator<Object> computeValue(Class<?> type) {
            try {
                return copierOf(type);
            } catch (NoSuchMethodException | RuntimeException inaccessible) {
                return PlainCopy::reject;
            }
        }
    };

    private PlainCopy() {}

    /** Returns empty if any part of the value is not plain data, or if a record's constructor rejects its copy. */
    @SuppressWarnings("unchecked")
    public static <T> Optional<T> of(T value) {
        try {
            return Optional.of((T) copy(value));
        } catch (RuntimeException | StackOverflowError e) {
            return Optional.empty();
        }
    }

    private static Object copy(Object value) {
        return value instanceof String ? value : COPIERS.get(value.getClass()).apply(value);
    }

    private static @Nullable Object copyNullable(@Nullable Object value) {
        return value == null ? null : copy(value);
    }

    private static UnaryOperator<Object> copierOf(Class<?> type) throws NoSuchMethodException {
        if (IMMUTABLE_TYPES.contains(type)
                || Enum.class.isAssignableFrom(type)
                || type.getPackageName().equals("java.time")) {
            return value -> value;
        }
        if (EnumSet.class.isAssignableFrom(type)) {
            return value -> ((EnumSet<?>) value).clone();
        }
        // No field has the class of a collection such as List.of(), so its interface is enough.
        if (COLLECTION_TYPES.contains(type)
                || (type.getPackageName().equals("java.util") && !Modifier.isPublic(type.getModifiers()))) {
            return PlainCopy::copyCollection;
        }
        if (type == Optional.class) {
            return value -> ((Optional<?>) value).map(PlainCopy::copy);
        }
        if (type == ObservedMeta.class) {
            return value -> copyMetadata((ObservedMeta) value);
        }
        if (type.isRecord()) {
            return recordCopier(type);
        }
        if (CustomResource.class.isAssignableFrom(type) && ModelClass.countFields(type, CustomResource.class) == 0) {
            Constructor<?> constructor = type.getDeclaredConstructor();
            return value -> copyResource((CustomResource<?, ?>) value, constructor);
        }
        return ModelClass.find(type).orElse(null) instanceof ModelClass model
                ? value -> model.copy(value, PlainCopy::copy)
                : PlainCopy::reject;
    }

    private static Object copyCollection(Object value) {
        return switch (value) {
            case List<?> items -> copyItems(items, new ArrayList<>(items.size()));
            case Set<?> items -> copyItems(items, new LinkedHashSet<>());
            case Map<?, ?> entries -> {
                Map<@Nullable Object, @Nullable Object> copy = new LinkedHashMap<>();
                entries.forEach((key, each) -> copy.put(copyNullable(key), copyNullable(each)));
                yield copy;
            }
            default -> reject(value);
        };
    }

    private static Object copyItems(Collection<?> items, Collection<@Nullable Object> copy) {
        for (Object each : items) {
            copy.add(copyNullable(each));
        }
        return copy;
    }

    private static ObjectMeta copyMetadata(ObservedMeta source) {
        ObservedMeta copy = source.shallowCopy();
        copy.setAdditionalProperties(copyOrElse(source.getAdditionalProperties(), Map.of()));
        copy.setAnnotations(copyOrElse(source.getAnnotations(), Map.of()));
        copy.setLabels(copyOrElse(source.getLabels(), Map.of()));
        copy.setFinalizers(copyOrElse(source.getFinalizers(), List.of()));
        copy.setManagedFields(copyOrElse(source.getManagedFields(), List.of()));
        copy.setOwnerReferences(copyOrElse(source.getOwnerReferences(), List.of()));
        return copy;
    }

    @SuppressWarnings("unchecked")
    private static <T> T copyOrElse(@Nullable T value, T empty) {
        return (T) copy(value != null ? value : empty);
    }

    @SuppressWarnings("unchecked")
    private static Object copyResource(CustomResource<?, ?> source, Constructor<?> constructor) {
        // These come first, because they are what may not be plain.
        Object spec = copyNullable(source.getSpec());
        Object status = copyNullable(source.getStatus());
        var copy = (CustomResource<Object, Object>) BeanUtils.instantiateClass(constructor);
        copy.setMetadata((ObjectMeta) copyNullable(source.getMetadata()));
        if (spec != null) {
            copy.setSpec(spec);
        }
        if (status != null) {
            copy.setStatus(status);
        }
        return copy;
    }

    /** A record whose components are all immutable is shared. */
    @SuppressWarnings("ReferenceEquality")
    private static UnaryOperator<Object> recordCopier(Class<?> type) throws NoSuchMethodException {
        RecordComponent[] components = type.getRecordComponents();
        Class<?>[] types = new Class<?>[components.length];
        Field[] fields = new Field[components.length];
        for (int i = 0; i < components.length; i++) {
            types[i] = components[i].getType();
            fields[i] = Objects.requireNonNull(ReflectionUtils.findField(type, components[i].getName()));
            fields[i].setAccessible(true);
        }
        Constructor<?> constructor = type.getDeclaredConstructor(types);
        return value -> {
            @Nullable Object[] copies = new Object[fields.length];
            boolean shared = true;
            for (int i = 0; i < fields.length; i++) {
                Object original = ReflectionUtils.getField(fields[i], value);
                copies[i] = copyNullable(original);
                shared &= copies[i] == original;
            }
            return shared ? value : BeanUtils.instantiateClass(constructor, copies);
        };
    }

    private static Object reject(Object value) {
        throw new NotPlainException();
    }

    /** It has no stack trace, because it is thrown for each copy of such a class. */
    private static final class NotPlainException extends RuntimeException {
        private static final long serialVersionUID = 1;

        NotPlainException() {
            super(null, null, false, false);
        }
    }
}

package io.davit.operator.runtime.api;

import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** A class of fabric8's model whose whole state is in its getters and setters, which Jackson has already linked. */
record ModelClass(Constructor<?> constructor, List<Property> properties) {

    private static final ClassValue<Optional<ModelClass>> BY_TYPE = new ClassValue<>() {
        @Override
        protected Optional<ModelClass> computeValue(Class<?> type) {
            return type.getName().startsWith("io.fabric8.kubernetes.api.model.") ? introspect(type) : Optional.empty();
        }
    };

    /**
     * @param name as in the name of the setter
     * @param initial the value in a new instance
     */
    record Property(
            String name,
            Method getter,
            Method setter,
            @Nullable Object initial) {

        Class<?> type() {
            return getter.getReturnType();
        }

        void set(Object target, Object value) {
            ReflectionUtils.invokeMethod(setter, target, value);
        }
    }

    static Optional<ModelClass> find(Class<?> type) {
        return BY_TYPE.get(type);
    }

    @Nullable
    Property findProperty(String name) {
        for (Property property : properties) {
            if (property.name().equals(name)) {
                return property;
            }
        }
        return null;
    }

    /** As in a copy through JSON, a null becomes the property's initial value. */
    Object copy(Object source, UnaryOperator<Object> valueCopier) {
        Object copy = BeanUtils.instantiateClass(constructor);
        for (Property property : properties) {
            Object value = ReflectionUtils.invokeMethod(property.getter(), source);
            if (value != null && !value.equals(property.initial())) {
                property.set(copy, valueCopier.apply(value));
            }
        }
        return copy;
    }

    private static Optional<ModelClass> introspect(Class<?> type) {
        Constructor<?> constructor = ClassUtils.getConstructorIfAvailable(type);
        if (constructor == null || Modifier.isAbstract(type.getModifiers())) {
            return Optional.empty();
        }
        Object blank = BeanUtils.instantiateClass(constructor);
        List<Property> properties = new ArrayList<>();
        for (Method setter : type.getMethods()) {
            if (setter.getName().startsWith("set") && setter.getParameterCount() == 1 && !setter.isBridge()) {
                String name = setter.getName().substring("set".length());
                Method getter = ClassUtils.getMethodIfAvailable(type, "get" + name, new Class<?>[0]);
                if (getter != null && getter.getReturnType() == setter.getParameterTypes()[0]) {
                    getter.setAccessible(true); // saves the access check of each call
                    setter.setAccessible(true);
                    properties.add(new Property(name, getter, setter, ReflectionUtils.invokeMethod(getter, blank)));
                }
            }
        }
        return !properties.isEmpty() && properties.size() == countFields(type, Object.class)
                ? Optional.of(new ModelClass(constructor, List.copyOf(properties)))
                : Optional.empty();
    }

    /** Returns the number of instance fields that a class adds to one of its superclasses. */
    static int countFields(Class<?> type, Class<?> superclass) {
        int count = 0;
        for (Class<?> each = type; each != superclass; each = each.getSuperclass()) {
            for (var field : each.getDeclaredFields()) {
                count += Modifier.isStatic(field.getModifiers()) ? 0 : 1;
            }
        }
        return count;
    }
}

package io.davit.generator.template;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The arguments of a template function, with Go's conversions. */
record Arguments(List<@Nullable Object> values) {

    @Nullable
    Object get(int index) {
        if (index < 0 || index >= values.size()) {
            throw new TemplateException("a function has too few arguments");
        }
        return values.get(index);
    }

    Stream<@Nullable Object> skip(int index) {
        return values.stream().skip(index);
    }

    String asString(int index) {
        return asString(get(index));
    }

    static String asString(@Nullable Object value) {
        if (value instanceof Map || value instanceof List || value instanceof TemplateFunction) {
            throw new TemplateException("a map or a list is used as a string; convert it with toYaml or toJson");
        }
        return value == null ? "" : value.toString();
    }

    /** As in Sprig, what is not a number counts as 0. */
    int asInt(int index) {
        if (get(index) instanceof Number number) {
            return Math.toIntExact(number.longValue());
        }
        return asString(index).matches("-?\\d+") ? Integer.parseInt(asString(index)) : 0;
    }

    Map<String, Object> asMap(int index) {
        return asMap(get(index));
    }

    @SuppressWarnings("unchecked")
    static Map<String, Object> asMap(@Nullable Object value) {
        if (value != null && !(value instanceof Map)) {
            throw new TemplateException("expected a map, but got " + value);
        }
        return value == null ? new LinkedHashMap<>() : (Map<String, Object>) value;
    }

    /** Returns a copy. */
    List<Object> asList(int index) {
        Object value = get(index);
        if (value != null && !(value instanceof List)) {
            throw new TemplateException("expected a list, but got " + value);
        }
        return value == null ? new ArrayList<>() : new ArrayList<>((List<?>) value);
    }

    boolean isTrue(int index) {
        return isTrue(get(index));
    }

    static boolean isTrue(@Nullable Object value) {
        return switch (value) {
            case null -> false;
            case Boolean flag -> flag;
            case Number number -> number.doubleValue() != 0;
            case String text -> !text.isEmpty();
            case Collection<?> list -> !list.isEmpty();
            case Map<?, ?> map -> !map.isEmpty();
            default -> true;
        };
    }
}

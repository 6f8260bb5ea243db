package io.davit.test.ending;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the state of test beans that fake external systems, such as a database or a mail server.
 *
 * <p>A map or collection field yields one item per entry, and any other field yields one item.
 */
public final class OutsideWorld {

    static final String ENTRY_PREFIX = "entry of ";

    private static final int MAX_DEPTH = 4;

    private OutsideWorld() {}

    public static List<Item> of(Collection<Object> beans) {
        List<Item> items = new ArrayList<>();
        for (Object bean : beans) {
            for (Field field : applicationFields(bean.getClass())) {
                addItems(bean.getClass().getSimpleName() + "." + field.getName(), readIfAccessible(field, bean), items);
            }
        }
        return items;
    }

    private static void addItems(String field, @Nullable Object value, List<Item> items) {
        switch (value) {
            case null -> {}
            case Map<?, ?> map ->
                map.entrySet().stream()
                        .map(entry -> new Item(
                                ENTRY_PREFIX + field,
                                describe(entry.getKey(), MAX_DEPTH),
                                Map.of("", describe(entry.getValue(), MAX_DEPTH)),
                                false))
                        .sorted(java.util.Comparator.comparing(Item::name))
                        .forEach(items::add);
            case Collection<?> all ->
                all.forEach(
                        each -> items.add(new Item(ENTRY_PREFIX + field, describe(each, MAX_DEPTH), Map.of(), false)));
            default -> {
                String text = describe(value, MAX_DEPTH);
                if (!text.isEmpty()) {
                    items.add(new Item(field, "", Map.of("", text), false));
                }
            }
        }
    }

    /** Returns the fields of the user's own classes. Library internals are not part of the state. */
    static List<Field> applicationFields(Class<?> type) {
        List<Field> fields = new ArrayList<>();
        for (Class<?> each = type; each != null && isApplicationType(each); each = each.getSuperclass()) {
            Arrays.stream(each.getDeclaredFields())
                    .filter(field -> !Modifier.isStatic(field.getModifiers()) && !field.isSynthetic())
                    .filter(field -> !field.getName().contains("$"))
                    .forEach(fields::add);
        }
        return fields;
    }

    private static boolean isApplicationType(Class<?> type) {
        return !type.isHidden()
                && Stream.of("java.", "javax.", "jdk.", "sun.", "org.springframework.", "org.mockito.", "io.fabric8.")
                        .noneMatch(type.getName()::startsWith);
    }

    private static @Nullable Object readIfAccessible(Field field, Object bean) {
        return field.trySetAccessible() ? readField(field, bean) : null;
    }

    static @Nullable Object readField(Field field, Object bean) {
        try {
            return field.get(bean);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(field + " cannot be read", e);
        }
    }

    /** Returns an empty string for a value without describable state. */
    private static String describe(@Nullable Object value, int depth) {
        if (depth < 0) {
            return "";
        }
        return switch (value) {
            case null -> "null";
            case Optional<?> optional ->
                optional.map(each -> describe(each, depth)).orElse("");
            case AtomicReference<?> reference -> describe(reference.get(), depth);
            case Map<?, ?> map ->
                map.entrySet().stream()
                        .map(entry -> describe(entry.getKey(), depth - 1) + "=" + describe(entry.getValue(), depth - 1))
                        .sorted()
                        .collect(Collectors.joining(", ", "{", "}"));
            case Collection<?> all ->
                all.stream().map(each -> describe(each, depth - 1)).collect(Collectors.joining(", ", "[", "]"));
            case CharSequence ignored -> value.toString();
            case Number ignored -> value.toString();
            case Boolean ignored -> value.toString();
            case Character ignored -> value.toString();
            case Enum<?> ignored -> value.toString();
            case Record ignored -> value.toString();
            default -> {
                if (value.getClass().isArray()) {
                    yield Stream.iterate(0, i -> i < Array.getLength(value), i -> i + 1)
                            .map(i -> describe(Array.get(value, i), depth - 1))
                            .collect(Collectors.joining(", ", "[", "]"));
                }
                if (isApplicationType(value.getClass())) {
                    yield depth == 0
                            ? ""
                            : applicationFields(value.getClass()).stream()
                                    .map(field ->
                                            field.getName() + "=" + describe(readIfAccessible(field, value), depth - 1))
                                    .collect(Collectors.joining(", ", "(", ")"));
                }
                yield isSimpleValueType(value.getClass()) ? value.toString() : "";
            }
        };
    }

    /** Returns whether the type is a simple value, such as a URI, a time or an {@code AtomicInteger}. */
    private static boolean isSimpleValueType(Class<?> type) {
        return Stream.of("java.net.UR", "java.time.", "java.util.UUID", "java.util.concurrent.atomic.", "java.io.File")
                .anyMatch(type.getName()::startsWith);
    }
}

package io.davit.test.ending;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** A snapshot of a test's beans before its first run, which is restored for each run. */
public final class FirstState {

    private final List<Runnable> restoreActions = new ArrayList<>();
    private final Set<Object> visited = Collections.newSetFromMap(new IdentityHashMap<>());

    /** Takes a deep snapshot of the beans' fields. */
    public FirstState(Collection<Object> beans) {
        beans.forEach(this::capture);
    }

    /** Restores the snapshot. The beans must not be in use. */
    public void restore() {
        restoreActions.forEach(Runnable::run);
    }

    private void capture(@Nullable Object value) {
        if (value == null || !visited.add(value)) {
            return;
        }
        switch (value) {
            case Map<?, ?> map -> captureMap(map);
            case Collection<?> all -> captureCollection(all);
            case AtomicInteger number -> {
                int initial = number.get();
                restoreActions.add(() -> number.set(initial));
            }
            case AtomicLong number -> {
                long initial = number.get();
                restoreActions.add(() -> number.set(initial));
            }
            case AtomicBoolean flag -> {
                boolean initial = flag.get();
                restoreActions.add(() -> flag.set(initial));
            }
            case AtomicReference<?> reference -> captureReference(reference);
            case Record ignored -> {}
            case Enum<?> ignored -> {}
            default -> OutsideWorld.applicationFields(value.getClass()).forEach(field -> captureField(field, value));
        }
    }

    private <K, V> void captureMap(Map<K, V> map) {
        Map<K, V> initial = new LinkedHashMap<>(map);
        restoreActions.add(() -> {
            if (!map.equals(initial)) {
                map.clear();
                map.putAll(initial);
            }
        });
        initial.values().forEach(this::capture);
    }

    private <E> void captureCollection(Collection<E> all) {
        List<E> initial = new ArrayList<>(all);
        restoreActions.add(() -> {
            if (!initial.equals(new ArrayList<>(all))) {
                all.clear();
                all.addAll(initial);
            }
        });
        initial.forEach(this::capture);
    }

    private <V> void captureReference(AtomicReference<V> reference) {
        V initial = reference.get();
        restoreActions.add(() -> reference.set(initial));
        capture(initial);
    }

    private void captureField(Field field, Object owner) {
        if (!field.trySetAccessible()) {
            return;
        }
        Object initial = OutsideWorld.readField(field, owner);
        if (!Modifier.isFinal(field.getModifiers())) {
            restoreActions.add(() -> setField(field, owner, initial));
        }
        capture(initial);
    }

    private static void setField(Field field, Object owner, @Nullable Object initial) {
        try {
            field.set(owner, initial);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(field + " cannot be set", e);
        }
    }
}

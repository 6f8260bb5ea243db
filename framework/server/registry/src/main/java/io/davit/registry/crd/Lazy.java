package io.davit.registry.crd;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A lazily initialized value. */
final class Lazy<T extends @Nullable Object> {

    private final Supplier<T> supplier;
    private volatile @Nullable Holder<T> holder;

    Lazy(Supplier<T> supplier) {
        this.supplier = supplier;
    }

    T get() {
        Holder<T> current = holder;
        return current == null ? initialize() : current.value;
    }

    private synchronized T initialize() {
        Holder<T> current = holder;
        if (current == null) {
            current = new Holder<>(supplier.get());
            holder = current;
        }
        return current.value;
    }

    private record Holder<T extends @Nullable Object>(T value) {}
}

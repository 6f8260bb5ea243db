package io.davit.operator.runtime.informer;

import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Supplier;

/** The form in which a cache holds its objects. */
@FunctionalInterface
interface Storage<T> {

    /** A page size for objects that may be large: 500 of them would not fit into an operator's heap. */
    long SMALL_PAGE_SIZE = 20;

    /**
     * Returns what the cache holds for an object. It yields an equal object each time.
     *
     * @param json the JSON from which the object was read; valid only during this call
     * @param cachedCount the number of objects in the cache
     */
    Supplier<T> store(T object, ByteBuffer json, int cachedCount);

    /** Like {@link #store}, for an object that a watch event has just reported. */
    default Supplier<T> storeChanged(T object, ByteBuffer json, int cachedCount) {
        return store(object, json, cachedCount);
    }

    /**
     * Like {@link #store}, for a listed object whose managed fields need not be digested until it is first used.
     *
     * @return empty if the caller must transform and store the object
     */
    default Optional<Supplier<T>> storeWithLazyTransform(T object, ByteBuffer json, int cachedCount) {
        return Optional.empty();
    }

    /** Returns the size of a list's first page, which is requested before the size of the objects is known. */
    default long firstPageSize() {
        return 500;
    }

    /** Does not compress subsequent objects. */
    default void disableCompression() {}

    /** Frees native memory. */
    default void close() {}

    /** Holds the objects themselves. */
    static <T> Storage<T> uncompressed() {
        return (object, json, cachedCount) -> () -> object;
    }
}

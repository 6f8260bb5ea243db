package io.davit.admin.snapshot;

import java.util.function.Supplier;

/**
 * A key and its value.
 *
 * @param revision the revision of the last modification
 * @param size the value's size in bytes
 * @param bytes loads the value
 */
public record StoredValue(String key, long revision, int size, Supplier<byte[]> bytes) {}

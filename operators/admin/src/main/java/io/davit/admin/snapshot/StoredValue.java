package io.davit.admin.snapshot;

import java.util.function.Supplier;

/**
 * A key and its value.
 *
 * @param modRevision the revision of the last modification
 * @param sizeBytes the value's size in bytes
 * @param bytes loads the value
 */
public record StoredValue(String key, long modRevision, int sizeBytes, Supplier<byte[]> bytes) {}

package io.davit.operator.runtime.api;

import java.util.List;

/**
 * A consistent snapshot of a collection.
 *
 * @param resourceVersion the {@code resourceVersion} of the snapshot, from which a watch can resume
 */
public record ListResult<T>(String resourceVersion, List<T> items) {}

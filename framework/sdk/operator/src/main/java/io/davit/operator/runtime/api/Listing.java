package io.davit.operator.runtime.api;

import java.util.List;

/**
 * All objects of a path at one moment.
 *
 * @param revision the {@code resourceVersion} of that moment, from which a watch goes on
 */
public record Listing<T>(String revision, List<T> items) {}

package io.davit.schema;

/**
 * {@code x-kubernetes-list-type}, which determines how a list is merged and whether its elements must be unique. The
 * default is atomic.
 */
public enum ListType {
    ATOMIC,
    SET,
    MAP
}

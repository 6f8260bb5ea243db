package io.davit.admission.known;

import io.davit.model.GroupVersionKind;

/**
 * A set of cluster objects that policies read.
 *
 * @param namespace empty for all
 */
public record RequiredObjects(GroupVersionKind kind, String namespace) {}

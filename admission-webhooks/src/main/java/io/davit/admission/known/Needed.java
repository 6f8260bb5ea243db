package io.davit.admission.known;

import io.davit.model.GroupVersionKind;

/**
 * Objects of a cluster that policies look at.
 *
 * @param namespace empty for all
 */
public record Needed(GroupVersionKind kind, String namespace) {}

package io.davit.operator.runtime.reconcile.dependent;

import io.fabric8.kubernetes.api.model.HasMetadata;

/**
 * The planned deletion of a dependent.
 *
 * @param method the method or the activity that causes it
 * @param cause completes "because" in an Event
 */
public record Deletion(String method, HasMetadata object, String cause) {}

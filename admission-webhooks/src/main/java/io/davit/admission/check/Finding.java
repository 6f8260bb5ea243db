package io.davit.admission.check;

/**
 * A policy violation or validation error.
 *
 * @param policy empty if the API server itself would reject the object
 * @param refused whether the object would be rejected; otherwise this is a warning
 */
public record Finding(String policy, boolean refused, String message) {}

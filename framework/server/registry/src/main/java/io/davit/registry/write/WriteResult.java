package io.davit.registry.write;

/**
 * The result of a write.
 *
 * @param json the object in the served version, with its resourceVersion
 * @param created whether it is new
 */
public record WriteResult(byte[] json, boolean created) {}

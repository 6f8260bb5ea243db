package io.davit.repository.index;

/**
 * One content of a run.
 *
 * @param path its name in the run, such as {@code objects/apps/v1/deployments/shop/web}
 * @param size in bytes
 * @param sha256 of the content, in hexadecimal
 */
public record Entry(String path, long size, String sha256) {}

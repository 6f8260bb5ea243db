package io.davit.repository.index;

/**
 * A named item in a run, like a file in an archive.
 *
 * @param path its name in the run, such as {@code objects/apps/v1/deployments/shop/web}
 * @param size in bytes
 * @param sha256 the digest of the content, in hexadecimal
 */
public record Entry(String path, long size, String sha256) {}

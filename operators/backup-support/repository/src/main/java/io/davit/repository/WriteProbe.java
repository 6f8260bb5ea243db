package io.davit.repository;

import io.davit.repository.blobstore.Protection;

/**
 * What a store does with a new file.
 *
 * @param deletesDenied whether it refuses to delete the file, or locks it
 */
public record WriteProbe(boolean deletesDenied, Protection protection) {}

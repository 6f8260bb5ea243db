package io.davit.repository.gc;

/**
 * The result of a garbage collection.
 *
 * @param markedFiles the number of files marked as unreferenced; a later collection deletes them if they still are
 * @param deletedFiles the number of deleted files, which an earlier collection marked
 * @param freedBytes the size of the deleted files
 */
public record CollectionResult(int markedFiles, int deletedFiles, long freedBytes) {}

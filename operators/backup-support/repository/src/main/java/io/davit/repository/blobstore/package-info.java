/** Stores immutable blobs in a directory, Amazon S3, Azure Blob Storage or Google Cloud Storage. */
@NullMarked
package io.davit.repository.blobstore;

import org.jspecify.annotations.NullMarked;

/** Stores immutable blobs in a directory or an S3 bucket. */
@NullMarked
package io.davit.repository.blobstore;

import org.jspecify.annotations.NullMarked;

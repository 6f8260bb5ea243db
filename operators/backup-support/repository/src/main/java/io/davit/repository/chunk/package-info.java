/** Content-defined chunking, the basis of deduplication. */
@NullMarked
package io.davit.repository.chunk;

import org.jspecify.annotations.NullMarked;

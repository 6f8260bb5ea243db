/** Runs transfers concurrently within a memory budget. */
@NullMarked
package io.davit.repository.transfer;

import org.jspecify.annotations.NullMarked;

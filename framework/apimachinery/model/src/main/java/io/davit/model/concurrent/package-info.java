/** Runs blocking calls concurrently. */
@NullMarked
package io.davit.model.concurrent;

import org.jspecify.annotations.NullMarked;

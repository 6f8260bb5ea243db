/** The API server's errors: status reasons, causes with field paths, and the exception that carries them. */
@NullMarked
package io.davit.model.error;

import org.jspecify.annotations.NullMarked;

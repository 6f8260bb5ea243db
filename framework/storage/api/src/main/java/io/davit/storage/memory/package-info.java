/** The in-memory storage engine, for tests and experiments. */
@NullMarked
package io.davit.storage.memory;

import org.jspecify.annotations.NullMarked;

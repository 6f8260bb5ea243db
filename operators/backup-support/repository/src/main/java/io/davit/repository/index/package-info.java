/** The sorted index of a run's entries and their chunks. */
@NullMarked
package io.davit.repository.index;

import org.jspecify.annotations.NullMarked;

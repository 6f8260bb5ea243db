/** Sets of field paths, as stored in {@code managedFields}. */
@NullMarked
package io.davit.patch.fields;

import org.jspecify.annotations.NullMarked;

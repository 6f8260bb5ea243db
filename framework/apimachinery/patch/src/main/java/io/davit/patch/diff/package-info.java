/** Describes what changed between two revisions of an object, and which field manager changed it. */
@NullMarked
package io.davit.patch.diff;

import org.jspecify.annotations.NullMarked;

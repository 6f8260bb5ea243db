/** {@code davit explain}: diagnoses the state of an object. */
@NullMarked
package io.davit.app.explain;

import org.jspecify.annotations.NullMarked;

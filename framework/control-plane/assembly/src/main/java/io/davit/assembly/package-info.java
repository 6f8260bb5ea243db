/** Runs an API server and its controllers in one process, for {@code davit up} and for standalone applications. */
@NullMarked
package io.davit.assembly;

import org.jspecify.annotations.NullMarked;

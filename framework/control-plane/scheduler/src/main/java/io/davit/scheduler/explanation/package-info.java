/** Explains where a pod can and cannot be scheduled. */
@NullMarked
package io.davit.scheduler.explanation;

import org.jspecify.annotations.NullMarked;

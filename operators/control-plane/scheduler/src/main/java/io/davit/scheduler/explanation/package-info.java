/** Explains to a person where a pod could go, and where not. */
@NullMarked
package io.davit.scheduler.explanation;

import org.jspecify.annotations.NullMarked;

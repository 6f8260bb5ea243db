/** Evaluates backup schedules. */
@NullMarked
package io.davit.copies.schedule;

import org.jspecify.annotations.NullMarked;

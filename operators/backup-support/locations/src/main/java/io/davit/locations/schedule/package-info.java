/** Evaluates backup schedules. */
@NullMarked
package io.davit.locations.schedule;

import org.jspecify.annotations.NullMarked;

/** Decides where a pod goes, and who has to leave for it. */
@NullMarked
package io.davit.scheduler.decision;

import org.jspecify.annotations.NullMarked;

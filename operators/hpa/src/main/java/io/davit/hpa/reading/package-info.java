/** Reads the triggers of Autoscalers. */
@NullMarked
package io.davit.hpa.reading;

import org.jspecify.annotations.NullMarked;

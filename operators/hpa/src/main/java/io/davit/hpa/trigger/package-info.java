/** The sources from which the triggers of Autoscalers are read. */
@NullMarked
package io.davit.hpa.trigger;

import org.jspecify.annotations.NullMarked;

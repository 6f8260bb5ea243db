/** Limits how many Events are written. */
@NullMarked
package io.davit.registry.admission.events;

import org.jspecify.annotations.NullMarked;

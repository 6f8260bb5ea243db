/** The EventRateLimit admission plugin. */
@NullMarked
package io.davit.registry.admission.events;

import org.jspecify.annotations.NullMarked;

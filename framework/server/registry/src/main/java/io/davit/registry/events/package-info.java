/** The end of Events, which nobody deletes. */
@NullMarked
package io.davit.registry.events;

import org.jspecify.annotations.NullMarked;

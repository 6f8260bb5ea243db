/** Deletes expired Events. */
@NullMarked
package io.davit.registry.events;

import org.jspecify.annotations.NullMarked;

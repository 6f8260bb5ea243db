/** The strategy for Events, and conversion between their API groups. */
@NullMarked
package io.davit.builtin.events;

import org.jspecify.annotations.NullMarked;

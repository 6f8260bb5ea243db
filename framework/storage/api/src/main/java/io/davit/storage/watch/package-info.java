/** Delivers an engine's changes to its watches: in order, without gaps, and one at a time. */
@NullMarked
package io.davit.storage.watch;

import org.jspecify.annotations.NullMarked;

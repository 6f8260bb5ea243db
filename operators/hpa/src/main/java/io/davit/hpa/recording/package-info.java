/** Persists the history of HPAs across restarts. */
@NullMarked
package io.davit.hpa.recording;

import org.jspecify.annotations.NullMarked;

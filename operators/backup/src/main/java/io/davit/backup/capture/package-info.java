/** Writes the sources of a Backup to a run. */
@NullMarked
package io.davit.backup.capture;

import org.jspecify.annotations.NullMarked;

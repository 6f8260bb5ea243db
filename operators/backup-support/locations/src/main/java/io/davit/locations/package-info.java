/** The failures of backups and restores, and their retry policy. */
@NullMarked
package io.davit.locations;

import org.jspecify.annotations.NullMarked;

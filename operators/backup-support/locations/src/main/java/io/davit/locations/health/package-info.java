/** Tells whether a schedule of backups or snapshots protects its data now. */
@NullMarked
package io.davit.locations.health;

import org.jspecify.annotations.NullMarked;

/** Retention policies: which backups are kept and which expire. */
@NullMarked
package io.davit.locations.retention;

import org.jspecify.annotations.NullMarked;

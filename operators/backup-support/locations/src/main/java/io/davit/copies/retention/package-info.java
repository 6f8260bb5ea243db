/** Retention policies: which backups are kept and which expire. */
@NullMarked
package io.davit.copies.retention;

import org.jspecify.annotations.NullMarked;

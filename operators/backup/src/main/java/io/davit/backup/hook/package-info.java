/** Runs commands in pods before and after a backup or restore. */
@NullMarked
package io.davit.backup.hook;

import org.jspecify.annotations.NullMarked;

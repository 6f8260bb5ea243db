/** The controllers for {@code Backup}, {@code BackupRun}, {@code BackupLocation} and {@code Restore}. */
@NullMarked
package io.davit.backup;

import org.jspecify.annotations.NullMarked;

/** Measures how much data a backup or restore has transferred, and estimates the remaining time. */
@NullMarked
package io.davit.backup.progress;

import org.jspecify.annotations.NullMarked;

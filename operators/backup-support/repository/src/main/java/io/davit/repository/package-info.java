/** Backups in one place: encrypted, each content stored once, and never changed after it was written. */
@NullMarked
package io.davit.repository;

import org.jspecify.annotations.NullMarked;

/** Keeps the files of each volume in a restic repository of its own, and serves it to data movers. */
@NullMarked
package io.davit.repository.restic;

import org.jspecify.annotations.NullMarked;

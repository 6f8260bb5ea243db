/**
 * The multi-version key-value API that every storage engine implements: compare-and-set writes, lists at a revision,
 * and watches.
 */
@NullMarked
package io.davit.storage;

import org.jspecify.annotations.NullMarked;

/** Periodic compaction of a store's history. */
@NullMarked
package io.davit.storage.compaction;

import org.jspecify.annotations.NullMarked;

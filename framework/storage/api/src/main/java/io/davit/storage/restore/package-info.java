/** Copies and restores of a store, and how to recognize them. */
@NullMarked
package io.davit.storage.restore;

import org.jspecify.annotations.NullMarked;

/** Restores a run into a cluster. */
@NullMarked
package io.davit.backup.restore;

import org.jspecify.annotations.NullMarked;

/** Inspects runs without a cluster. */
@NullMarked
package io.davit.backup.inspection;

import org.jspecify.annotations.NullMarked;

/** The custom resources of the backup operator. */
@NullMarked
package io.davit.crds.backup;

import org.jspecify.annotations.NullMarked;

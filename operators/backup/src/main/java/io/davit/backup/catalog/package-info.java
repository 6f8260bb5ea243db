/** Lists the runs of a location as StoredRuns, and decides whether one may be deleted. */
@NullMarked
package io.davit.backup.catalog;

import org.jspecify.annotations.NullMarked;

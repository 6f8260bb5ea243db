/** {@code davit snapshot}: saves, restores and inspects snapshots. */
@NullMarked
package io.davit.app.snapshot;

import org.jspecify.annotations.NullMarked;

/** Recovers a lost cluster from a run: the steps of {@code davit backup recover}. */
@NullMarked
package io.davit.backup.recovery;

import org.jspecify.annotations.NullMarked;

/** Verifies that a run can be restored, using a temporary API server. */
@NullMarked
package io.davit.backup.verification;

import org.jspecify.annotations.NullMarked;

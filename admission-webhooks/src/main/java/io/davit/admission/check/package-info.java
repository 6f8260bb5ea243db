/** Checks manifests offline, in a temporary API server. */
@NullMarked
package io.davit.admission.check;

import org.jspecify.annotations.NullMarked;

/** Scans a cluster's existing objects for policy violations. */
@NullMarked
package io.davit.admission.scan;

import org.jspecify.annotations.NullMarked;

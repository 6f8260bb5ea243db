/** Judges the objects that a cluster has already, and reports on them. */
@NullMarked
package io.davit.admission.scan;

import org.jspecify.annotations.NullMarked;

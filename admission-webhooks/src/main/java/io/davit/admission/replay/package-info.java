/** Evaluates policies against the writes in an audit log. */
@NullMarked
package io.davit.admission.replay;

import org.jspecify.annotations.NullMarked;

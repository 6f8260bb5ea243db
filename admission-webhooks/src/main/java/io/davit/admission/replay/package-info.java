/** Tells what policies would have said to the writes in an audit log. */
@NullMarked
package io.davit.admission.replay;

import org.jspecify.annotations.NullMarked;

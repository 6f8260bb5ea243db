/** A node that runs real containers. */
@NullMarked
package io.davit.cri;

import org.jspecify.annotations.NullMarked;

/** A node that runs real containers. */
@NullMarked
package io.davit.containers;

import org.jspecify.annotations.NullMarked;

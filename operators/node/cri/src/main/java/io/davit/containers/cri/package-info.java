/** A client of the Container Runtime Interface, {@code runtime.v1}. */
@NullMarked
package io.davit.containers.cri;

import org.jspecify.annotations.NullMarked;

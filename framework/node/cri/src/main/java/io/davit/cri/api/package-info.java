/** A client of the Container Runtime Interface, {@code runtime.v1}. */
@NullMarked
package io.davit.cri.api;

import org.jspecify.annotations.NullMarked;

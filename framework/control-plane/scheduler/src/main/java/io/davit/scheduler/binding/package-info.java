/** Writes scheduling decisions to the API server. */
@NullMarked
package io.davit.scheduler.binding;

import org.jspecify.annotations.NullMarked;

/** Tells a collector of traces what requests took, where that is wanted. */
@NullMarked
package io.davit.apiserver.tracing;

import org.jspecify.annotations.NullMarked;

/** The key of a cached object. It is part of released signatures, so it stays outside {@code informer}. */
@NullMarked
package io.davit.operator.runtime.watch;

import org.jspecify.annotations.NullMarked;

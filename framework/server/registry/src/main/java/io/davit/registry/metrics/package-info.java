/** Numbers about this process, for those who watch over it. */
@NullMarked
package io.davit.registry.metrics;

import org.jspecify.annotations.NullMarked;

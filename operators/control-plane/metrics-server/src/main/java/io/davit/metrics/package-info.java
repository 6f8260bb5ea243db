/** An extension API server for {@code metrics.k8s.io}. */
@NullMarked
package io.davit.metrics;

import org.jspecify.annotations.NullMarked;

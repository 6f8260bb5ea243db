/** An extension API server for {@code metrics.k8s.io}. */
@NullMarked
package io.davit.metricsserver;

import org.jspecify.annotations.NullMarked;

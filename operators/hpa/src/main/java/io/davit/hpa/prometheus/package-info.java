/** Metrics without an adapter, from Prometheus or from the metrics endpoints of pods. */
@NullMarked
package io.davit.hpa.prometheus;

import org.jspecify.annotations.NullMarked;

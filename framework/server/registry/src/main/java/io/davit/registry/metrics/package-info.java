/** The server's Prometheus metrics. */
@NullMarked
package io.davit.registry.metrics;

import org.jspecify.annotations.NullMarked;

/** Prometheus metrics for requests, stored objects and the process. */
@NullMarked
package io.davit.apiserver.metrics;

import org.jspecify.annotations.NullMarked;

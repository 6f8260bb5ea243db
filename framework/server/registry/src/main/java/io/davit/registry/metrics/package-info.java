/** Lightweight metric types and the server's metrics. */
@NullMarked
package io.davit.registry.metrics;

import org.jspecify.annotations.NullMarked;

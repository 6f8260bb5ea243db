/** Clients for the Kubernetes metrics APIs. */
@NullMarked
package io.davit.hpa.metrics;

import org.jspecify.annotations.NullMarked;

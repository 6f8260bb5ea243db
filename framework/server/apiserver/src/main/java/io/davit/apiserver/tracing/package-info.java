/** Optional request tracing with OpenTelemetry. */
@NullMarked
package io.davit.apiserver.tracing;

import org.jspecify.annotations.NullMarked;

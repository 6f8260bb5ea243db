/** Requests to metrics servers, with credentials, limits and an endpoint allowlist. */
@NullMarked
package io.davit.hpa.http;

import org.jspecify.annotations.NullMarked;

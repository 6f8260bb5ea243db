/** Strategies for Endpoints and EndpointSlices. */
@NullMarked
package io.davit.builtin.discovery;

import org.jspecify.annotations.NullMarked;

/** The HTTP reverse proxy for Ingresses. */
@NullMarked
package io.davit.balancer.http;

import org.jspecify.annotations.NullMarked;

/** The HTTP reverse proxy for Ingresses. */
@NullMarked
package io.davit.loadbalancer.http;

import org.jspecify.annotations.NullMarked;

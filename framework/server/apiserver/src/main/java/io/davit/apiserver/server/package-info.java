/** The HTTP server: TLS, Netty handlers and the filter chain. */
@NullMarked
package io.davit.apiserver.server;

import org.jspecify.annotations.NullMarked;

/** How clients reach an API server: over one connection for all requests and watches, where the server offers HTTP/2. */
@NullMarked
package io.davit.operator.runtime.connection;

import org.jspecify.annotations.NullMarked;

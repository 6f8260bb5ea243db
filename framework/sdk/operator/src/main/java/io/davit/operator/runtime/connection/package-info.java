/** The client transport: one connection for all requests and watches if the API server supports HTTP/2. */
@NullMarked
package io.davit.operator.runtime.connection;

import org.jspecify.annotations.NullMarked;

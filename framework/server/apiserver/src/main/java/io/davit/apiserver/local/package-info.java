/** Requests and responses that stay in the process, without a connection. */
@NullMarked
package io.davit.apiserver.local;

import org.jspecify.annotations.NullMarked;

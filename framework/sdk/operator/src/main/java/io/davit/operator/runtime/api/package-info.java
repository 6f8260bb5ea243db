/** Requests to the API server that fabric8's client has no method for: server-side apply of exactly the fields that are meant. */
@NullMarked
package io.davit.operator.runtime.api;

import org.jspecify.annotations.NullMarked;

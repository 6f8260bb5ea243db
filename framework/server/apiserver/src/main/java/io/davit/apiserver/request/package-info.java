/** Parses the method, path and query of a request, before any lookup. */
@NullMarked
package io.davit.apiserver.request;

import org.jspecify.annotations.NullMarked;

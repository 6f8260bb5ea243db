/** The {@code Status} objects that report the outcome of a request. */
@NullMarked
package io.davit.apiserver.status;

import org.jspecify.annotations.NullMarked;

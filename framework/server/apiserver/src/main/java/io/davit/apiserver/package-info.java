/** The entry point for starting an API server. */
@NullMarked
package io.davit.apiserver;

import org.jspecify.annotations.NullMarked;

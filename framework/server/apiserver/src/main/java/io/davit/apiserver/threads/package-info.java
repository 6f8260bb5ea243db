/** Threads for what the event loop must not do. */
@NullMarked
package io.davit.apiserver.threads;

import org.jspecify.annotations.NullMarked;

/** Watch streams over HTTP and WebSocket. */
@NullMarked
package io.davit.apiserver.watch;

import org.jspecify.annotations.NullMarked;

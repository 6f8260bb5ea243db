/** Reads the backlog of Redis lists and streams. */
@NullMarked
package io.davit.hpa.redis;

import org.jspecify.annotations.NullMarked;

/** Recommends resource requests for containers. */
@NullMarked
package io.davit.hpa.requests;

import org.jspecify.annotations.NullMarked;

/** Ingress routing. */
@NullMarked
package io.davit.network.ingress;

import org.jspecify.annotations.NullMarked;

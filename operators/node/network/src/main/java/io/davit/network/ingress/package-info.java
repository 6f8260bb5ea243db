/** Where Ingresses send requests. */
@NullMarked
package io.davit.network.ingress;

import org.jspecify.annotations.NullMarked;

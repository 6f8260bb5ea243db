/** Proxy selection for outgoing HTTP requests. */
@NullMarked
package io.davit.model.proxy;

import org.jspecify.annotations.NullMarked;

/** The user, target and deadline of a request. */
@NullMarked
package io.davit.registry.request;

import org.jspecify.annotations.NullMarked;

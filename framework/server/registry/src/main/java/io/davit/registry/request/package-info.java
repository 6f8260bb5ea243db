/** Who makes a request, and what it is about. */
@NullMarked
package io.davit.registry.request;

import org.jspecify.annotations.NullMarked;

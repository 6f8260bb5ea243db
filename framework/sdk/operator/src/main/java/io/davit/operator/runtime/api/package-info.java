/** API requests that fabric8's client does not offer, such as a server-side apply of exactly the intended fields. */
@NullMarked
package io.davit.operator.runtime.api;

import org.jspecify.annotations.NullMarked;

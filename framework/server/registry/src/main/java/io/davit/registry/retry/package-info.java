/** The retry loop of the registry's background controllers. */
@NullMarked
package io.davit.registry.retry;

import org.jspecify.annotations.NullMarked;

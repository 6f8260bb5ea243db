/** The watch cache: serialized objects in memory, and a change log for watchers. */
@NullMarked
package io.davit.registry.watchcache;

import org.jspecify.annotations.NullMarked;

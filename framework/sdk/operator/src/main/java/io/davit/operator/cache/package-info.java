/** Informers and their caches, as in client-go's {@code tools/cache}. */
@NullMarked
package io.davit.operator.cache;

import org.jspecify.annotations.NullMarked;

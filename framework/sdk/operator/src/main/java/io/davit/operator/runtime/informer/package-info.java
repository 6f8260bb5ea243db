/** Informers: caches that watches keep up to date, and that reflect a controller's own writes immediately. */
@NullMarked
package io.davit.operator.runtime.informer;

import org.jspecify.annotations.NullMarked;

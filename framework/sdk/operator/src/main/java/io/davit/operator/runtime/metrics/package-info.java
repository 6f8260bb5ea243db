/** Operator metrics, named as in client-go and controller-runtime. */
@NullMarked
package io.davit.operator.runtime.metrics;

import org.jspecify.annotations.NullMarked;

/** What operators count and time, under the names of client-go and controller-runtime. */
@NullMarked
package io.davit.operator.runtime.metrics;

import org.jspecify.annotations.NullMarked;

/** Benchmarks the scheduler without an API server. */
@NullMarked
package io.davit.bench.operator.scheduling;

import org.jspecify.annotations.NullMarked;

/** Benchmarks how many autoscalers one operator can handle. */
@NullMarked
package io.davit.bench.operator.autoscaling;

import org.jspecify.annotations.NullMarked;

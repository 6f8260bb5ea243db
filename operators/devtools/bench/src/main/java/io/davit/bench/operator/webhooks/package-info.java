/** Benchmarks an operator's admission webhooks. */
@NullMarked
package io.davit.bench.operator.webhooks;

import org.jspecify.annotations.NullMarked;

/** Benchmarks pod startup, from the create request to the node's status update. */
@NullMarked
package io.davit.bench.operator.workloads;

import org.jspecify.annotations.NullMarked;

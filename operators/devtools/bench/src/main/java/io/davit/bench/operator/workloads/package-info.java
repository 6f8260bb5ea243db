/** Measures how fast pods come alive, from a client's request to the node's report. */
@NullMarked
package io.davit.bench.operator.workloads;

import org.jspecify.annotations.NullMarked;

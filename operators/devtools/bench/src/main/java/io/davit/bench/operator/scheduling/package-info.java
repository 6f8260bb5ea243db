/** Measures how fast nodes are found for pods, without a server. */
@NullMarked
package io.davit.bench.operator.scheduling;

import org.jspecify.annotations.NullMarked;

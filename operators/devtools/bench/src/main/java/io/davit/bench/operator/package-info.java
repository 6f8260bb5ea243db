/** Benchmarks annotated operators against a plain java-operator-sdk reconciler. */
@NullMarked
package io.davit.bench.operator;

import org.jspecify.annotations.NullMarked;

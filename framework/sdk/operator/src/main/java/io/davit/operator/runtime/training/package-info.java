/** Exercises the runtime without a cluster, for the training run of an AOT cache. */
@NullMarked
package io.davit.operator.runtime.training;

import org.jspecify.annotations.NullMarked;

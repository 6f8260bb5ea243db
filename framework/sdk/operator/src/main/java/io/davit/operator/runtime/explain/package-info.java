/** Explains a resource's reconciliations: their triggers, their writes, and what it is waiting for. */
@NullMarked
package io.davit.operator.runtime.explain;

import org.jspecify.annotations.NullMarked;

/** Explains a resource's last reconciliation: its trigger, its writes, and what it is waiting for. */
@NullMarked
package io.davit.operator.runtime.explain;

import org.jspecify.annotations.NullMarked;

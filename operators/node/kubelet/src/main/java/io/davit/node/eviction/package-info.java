/** Selects the pods that a node evicts or preempts when it runs out of resources. */
@NullMarked
package io.davit.node.eviction;

import org.jspecify.annotations.NullMarked;

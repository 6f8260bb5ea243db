/** Selects the pods that a node evicts or preempts when it runs out of resources. */
@NullMarked
package io.davit.kubelet.eviction;

import org.jspecify.annotations.NullMarked;

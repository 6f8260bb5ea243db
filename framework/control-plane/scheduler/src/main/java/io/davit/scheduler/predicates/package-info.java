/** Whether a pod fits a node: affinity, taints, host ports and requests. The kubelet and the controllers apply these rules too. */
@NullMarked
package io.davit.scheduler.predicates;

import org.jspecify.annotations.NullMarked;

/** Strategies for Deployments, ReplicaSets, StatefulSets, DaemonSets and ReplicationControllers. */
@NullMarked
package io.davit.builtin.workloads;

import org.jspecify.annotations.NullMarked;

/** Keeps as many pods running as ReplicaSets and ReplicationControllers say. */
@NullMarked
package io.davit.controllers.workloads.replicas;

import org.jspecify.annotations.NullMarked;

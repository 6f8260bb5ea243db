/** The ReplicaSet and ReplicationController controllers. */
@NullMarked
package io.davit.controllers.workloads.replicas;

import org.jspecify.annotations.NullMarked;

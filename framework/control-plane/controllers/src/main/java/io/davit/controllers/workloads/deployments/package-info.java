/** The Deployment controller, which maintains one ReplicaSet per version of the pod template. */
@NullMarked
package io.davit.controllers.workloads.deployments;

import org.jspecify.annotations.NullMarked;

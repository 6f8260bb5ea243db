/** Rolls Deployments out: one ReplicaSet for each version of the template. */
@NullMarked
package io.davit.controllers.workloads.deployments;

import org.jspecify.annotations.NullMarked;

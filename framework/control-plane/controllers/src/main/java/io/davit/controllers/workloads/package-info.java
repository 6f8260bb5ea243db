/** Code shared by the workload controllers: ownership, pod creation and pod availability. */
@NullMarked
package io.davit.controllers.workloads;

import org.jspecify.annotations.NullMarked;

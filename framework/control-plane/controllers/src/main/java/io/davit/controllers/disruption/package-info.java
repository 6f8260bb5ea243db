/** The disruption controller, which computes the status of PodDisruptionBudgets. */
@NullMarked
package io.davit.controllers.disruption;

import org.jspecify.annotations.NullMarked;

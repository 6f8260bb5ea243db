/** Diagnoses unhealthy pods, nodes and PVCs. */
@NullMarked
package io.davit.controllers.diagnosis;

import org.jspecify.annotations.NullMarked;

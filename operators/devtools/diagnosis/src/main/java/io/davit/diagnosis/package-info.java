/** Diagnoses unhealthy resources, pods, nodes, PVCs and Services. */
@NullMarked
package io.davit.diagnosis;

import org.jspecify.annotations.NullMarked;

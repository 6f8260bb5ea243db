/** Simulated containers, which start, become ready and exit as their pods specify. */
@NullMarked
package io.davit.kubelet.simulation;

import org.jspecify.annotations.NullMarked;

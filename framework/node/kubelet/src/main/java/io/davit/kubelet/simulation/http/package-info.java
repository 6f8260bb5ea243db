/** The HTTP protocol handling of simulated servers. */
@NullMarked
package io.davit.kubelet.simulation.http;

import org.jspecify.annotations.NullMarked;

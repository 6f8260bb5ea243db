/** The HTTP protocol handling of simulated servers. */
@NullMarked
package io.davit.node.simulation.http;

import org.jspecify.annotations.NullMarked;

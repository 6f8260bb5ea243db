/** HTTP as simulated servers speak it. */
@NullMarked
package io.davit.node.simulation.http;

import org.jspecify.annotations.NullMarked;

/** Containers that are only simulated: they start, become ready and end as their pods say. */
@NullMarked
package io.davit.node.simulation;

import org.jspecify.annotations.NullMarked;

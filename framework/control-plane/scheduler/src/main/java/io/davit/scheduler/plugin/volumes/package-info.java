/** Volume-aware scheduling: finds the nodes on which a pod's volumes are available. */
@NullMarked
package io.davit.scheduler.plugin.volumes;

import org.jspecify.annotations.NullMarked;

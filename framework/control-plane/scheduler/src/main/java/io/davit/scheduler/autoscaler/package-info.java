/** A cluster autoscaler: scales node groups up for unschedulable pods and down when nodes are underutilized. */
@NullMarked
package io.davit.scheduler.autoscaler;

import org.jspecify.annotations.NullMarked;

/** Keeps a picture of the cluster: nodes with their pods, and what else decisions look at. */
@NullMarked
package io.davit.scheduler.cluster;

import org.jspecify.annotations.NullMarked;

/** The scheduler's cache: nodes, their pods, and the other objects that scheduling depends on. */
@NullMarked
package io.davit.scheduler.cluster;

import org.jspecify.annotations.NullMarked;

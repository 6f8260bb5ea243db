/**
 * The scheduler's plugins: filters, which decide whether a node can run a pod, and scores, which rank the feasible
 * nodes.
 */
@NullMarked
package io.davit.scheduler.plugin;

import org.jspecify.annotations.NullMarked;

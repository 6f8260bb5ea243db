/** What decisions are made of: filters that say whether a node can take a pod, and scores that say how well. */
@NullMarked
package io.davit.scheduler.plugin;

import org.jspecify.annotations.NullMarked;

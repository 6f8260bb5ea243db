/** Inter-pod affinity, anti-affinity and topology spread constraints. */
@NullMarked
package io.davit.scheduler.plugin.topology;

import org.jspecify.annotations.NullMarked;

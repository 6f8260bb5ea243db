/** Filter and score plugins that compare a pod with a single node. */
@NullMarked
package io.davit.scheduler.plugin.nodes;

import org.jspecify.annotations.NullMarked;

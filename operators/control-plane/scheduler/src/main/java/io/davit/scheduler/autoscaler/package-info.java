/** Groups of nodes that grow for pods without room, and shrink when nodes are idle. */
@NullMarked
package io.davit.scheduler.autoscaler;

import org.jspecify.annotations.NullMarked;

/** Access to a node's containers: logs, exec, attach, port forwarding and resource usage. */
@NullMarked
package io.davit.node.access;

import org.jspecify.annotations.NullMarked;

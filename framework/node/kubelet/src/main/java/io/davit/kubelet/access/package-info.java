/** Access to a node's containers: logs, exec, attach, port forwarding and resource usage. */
@NullMarked
package io.davit.kubelet.access;

import org.jspecify.annotations.NullMarked;

/** The kubelet: runs the pods that are bound to a node and reports their status to the API server. */
@NullMarked
package io.davit.kubelet;

import org.jspecify.annotations.NullMarked;

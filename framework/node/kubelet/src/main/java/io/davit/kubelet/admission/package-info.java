/** Kubelet admission: decides whether a node accepts the pods that are bound to it. */
@NullMarked
package io.davit.kubelet.admission;

import org.jspecify.annotations.NullMarked;

/** Provides what {@code kubeadm init} leaves in a cluster, so that {@code kubeadm join} works. */
@NullMarked
package io.davit.app.kubeadm;

import org.jspecify.annotations.NullMarked;

/** The provisioner of the {@code local} StorageClass, and the check before a node mounts a PVC. */
@NullMarked
package io.davit.kubelet.volumes;

import org.jspecify.annotations.NullMarked;

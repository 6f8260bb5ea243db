/** The provisioner of the {@code local} StorageClass. */
@NullMarked
package io.davit.kubelet.volumes;

import org.jspecify.annotations.NullMarked;

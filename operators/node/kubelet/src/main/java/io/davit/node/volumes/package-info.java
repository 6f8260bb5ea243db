/** The provisioner of the {@code local} StorageClass. */
@NullMarked
package io.davit.node.volumes;

import org.jspecify.annotations.NullMarked;

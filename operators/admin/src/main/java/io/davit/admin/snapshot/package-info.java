/** Inspects Davit and etcd snapshots offline. */
@NullMarked
package io.davit.admin.snapshot;

import org.jspecify.annotations.NullMarked;

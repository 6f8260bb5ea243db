/** Inspects Davit and etcd snapshots offline. */
@NullMarked
package io.davit.app.snapshot;

import org.jspecify.annotations.NullMarked;

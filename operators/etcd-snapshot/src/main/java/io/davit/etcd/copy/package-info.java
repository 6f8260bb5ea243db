/** Stores etcd snapshots in a repository, verifies them, and finds recovery points. */
@NullMarked
package io.davit.etcd.copy;

import org.jspecify.annotations.NullMarked;

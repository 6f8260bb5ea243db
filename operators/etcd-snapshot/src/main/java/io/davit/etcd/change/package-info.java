/** Records etcd's changes after a snapshot, each exactly once. */
@NullMarked
package io.davit.etcd.change;

import org.jspecify.annotations.NullMarked;

/** Reads, writes and verifies etcd's database files. */
@NullMarked
package io.davit.snapshot;

import org.jspecify.annotations.NullMarked;

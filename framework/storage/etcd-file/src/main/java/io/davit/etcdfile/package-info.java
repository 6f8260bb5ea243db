/** Reads, writes and verifies etcd's database files. */
@NullMarked
package io.davit.etcdfile;

import org.jspecify.annotations.NullMarked;

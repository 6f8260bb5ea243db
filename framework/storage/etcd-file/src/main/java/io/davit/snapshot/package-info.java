/** Reads and writes the databases of etcd, and tells whether they are whole. */
@NullMarked
package io.davit.snapshot;

import org.jspecify.annotations.NullMarked;

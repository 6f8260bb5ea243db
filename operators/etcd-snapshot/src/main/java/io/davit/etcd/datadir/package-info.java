/** Writes the data directory of a restored etcd member. */
@NullMarked
package io.davit.etcd.datadir;

import org.jspecify.annotations.NullMarked;

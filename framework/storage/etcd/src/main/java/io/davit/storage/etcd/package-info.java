/** The etcd storage engine, which several processes can share. */
@NullMarked
package io.davit.storage.etcd;

import org.jspecify.annotations.NullMarked;

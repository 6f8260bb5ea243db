/** The store that several processes share: an etcd cluster. */
@NullMarked
package io.davit.storage.etcd;

import org.jspecify.annotations.NullMarked;

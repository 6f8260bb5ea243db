/** How the members of an etcd cluster are asked. */
@NullMarked
package io.davit.storage.etcd.connection;

import org.jspecify.annotations.NullMarked;

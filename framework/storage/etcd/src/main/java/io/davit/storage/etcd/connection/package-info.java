/** The gRPC client for etcd, with failover, retries and TLS. */
@NullMarked
package io.davit.storage.etcd.connection;

import org.jspecify.annotations.NullMarked;

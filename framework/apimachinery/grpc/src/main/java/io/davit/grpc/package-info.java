/** The gRPC channels and calls that the clients of etcd, KMS plugins and container runtimes share. */
@NullMarked
package io.davit.grpc;

import org.jspecify.annotations.NullMarked;

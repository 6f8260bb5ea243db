/** A gRPC client for individual etcd members. */
@NullMarked
package io.davit.etcd.member;

import org.jspecify.annotations.NullMarked;

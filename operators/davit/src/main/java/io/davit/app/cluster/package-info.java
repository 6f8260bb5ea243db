/** Highly available clusters in which each server runs its own etcd member (stacked etcd). */
@NullMarked
package io.davit.app.cluster;

import org.jspecify.annotations.NullMarked;

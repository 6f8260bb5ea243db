/** Highly available clusters in which each server runs its own etcd member (stacked etcd). */
@NullMarked
package io.davit.admin.membership;

import org.jspecify.annotations.NullMarked;

/** Membership changes of an etcd cluster. */
@NullMarked
package io.davit.storage.etcd.membership;

import org.jspecify.annotations.NullMarked;

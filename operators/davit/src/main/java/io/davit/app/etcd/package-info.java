/** {@code davit etcd}: lists and restores etcd snapshots without a cluster. */
@NullMarked
package io.davit.app.etcd;

import org.jspecify.annotations.NullMarked;

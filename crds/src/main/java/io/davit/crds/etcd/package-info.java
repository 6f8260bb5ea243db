/** The custom resources of the etcd snapshot operator. */
@NullMarked
package io.davit.crds.etcd;

import org.jspecify.annotations.NullMarked;

/** Brings an object of the cluster to its desired state with as few writes as possible, and never by overwriting what is somebody else's. */
@NullMarked
package io.davit.operator.runtime.apply;

import org.jspecify.annotations.NullMarked;

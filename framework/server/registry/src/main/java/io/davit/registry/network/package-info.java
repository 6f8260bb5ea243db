/** Allocates and releases the cluster IPs and node ports of Services. */
@NullMarked
package io.davit.registry.network;

import org.jspecify.annotations.NullMarked;

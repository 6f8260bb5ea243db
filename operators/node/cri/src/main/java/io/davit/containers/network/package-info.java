/** Pod networking: addresses, routes, Services and NetworkPolicies. */
@NullMarked
package io.davit.containers.network;

import org.jspecify.annotations.NullMarked;

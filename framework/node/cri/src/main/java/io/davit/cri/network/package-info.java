/** Pod networking: addresses, routes, Services and NetworkPolicies. */
@NullMarked
package io.davit.cri.network;

import org.jspecify.annotations.NullMarked;

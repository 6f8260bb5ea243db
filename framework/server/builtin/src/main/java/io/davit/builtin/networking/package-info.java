/** Strategies for Ingresses, IngressClasses, NetworkPolicies, ServiceCIDRs and IPAddresses. */
@NullMarked
package io.davit.builtin.networking;

import org.jspecify.annotations.NullMarked;

/** Exposes a cluster's LoadBalancer Services, node ports and Ingresses on this machine. */
@NullMarked
package io.davit.loadbalancer;

import org.jspecify.annotations.NullMarked;

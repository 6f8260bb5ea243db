/** kube-proxy's logic: how each node routes connections to Services. */
@NullMarked
package io.davit.network.service;

import org.jspecify.annotations.NullMarked;

/** The network of pods: their addresses, routes, Services and policies. */
@NullMarked
package io.davit.containers.network;

import org.jspecify.annotations.NullMarked;

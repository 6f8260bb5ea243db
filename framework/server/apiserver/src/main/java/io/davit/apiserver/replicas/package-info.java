/** High availability: coordinates several servers that share a store. */
@NullMarked
package io.davit.apiserver.replicas;

import org.jspecify.annotations.NullMarked;

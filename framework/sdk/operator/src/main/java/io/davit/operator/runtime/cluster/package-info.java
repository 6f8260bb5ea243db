/** The operators of one cluster and what they share: client, informers, workers and leader election. */
@NullMarked
package io.davit.operator.runtime.cluster;

import org.jspecify.annotations.NullMarked;

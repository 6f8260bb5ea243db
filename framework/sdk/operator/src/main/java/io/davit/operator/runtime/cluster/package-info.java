/** The operators that run against one cluster, and what they share: client, watches, turns, leadership. */
@NullMarked
package io.davit.operator.runtime.cluster;

import org.jspecify.annotations.NullMarked;

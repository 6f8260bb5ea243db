/** Matching of label selectors, node affinity, taints and resource requests. */
@NullMarked
package io.davit.operator.runtime.match;

import org.jspecify.annotations.NullMarked;

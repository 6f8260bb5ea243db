/** Whether objects and nodes are what selectors, affinities, taints and requests ask for. */
@NullMarked
package io.davit.operator.runtime.match;

import org.jspecify.annotations.NullMarked;

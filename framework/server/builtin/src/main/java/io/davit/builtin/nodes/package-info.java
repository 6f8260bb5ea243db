/** Strategies for Nodes and RuntimeClasses. */
@NullMarked
package io.davit.builtin.nodes;

import org.jspecify.annotations.NullMarked;

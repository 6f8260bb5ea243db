/** The rules of nodes and of how they run pods. */
@NullMarked
package io.davit.builtin.nodes;

import org.jspecify.annotations.NullMarked;

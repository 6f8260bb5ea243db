/** The agent of a node: runs the pods that are given to it, and tells the API server how they are. */
@NullMarked
package io.davit.node;

import org.jspecify.annotations.NullMarked;

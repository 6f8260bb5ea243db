/** Joins a machine to a cluster as a node, and keeps its credentials current. */
@NullMarked
package io.davit.app.node;

import org.jspecify.annotations.NullMarked;

/** How a machine gets into a cluster as a node, and stays in it. */
@NullMarked
package io.davit.app.node;

import org.jspecify.annotations.NullMarked;

/** The node lifecycle, taint eviction and pod garbage collection controllers, and others that act on nodes. */
@NullMarked
package io.davit.controllers.nodes;

import org.jspecify.annotations.NullMarked;

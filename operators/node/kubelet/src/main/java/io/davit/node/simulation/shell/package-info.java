/** A minimal shell with common commands, on an in-memory file system. */
@NullMarked
package io.davit.node.simulation.shell;

import org.jspecify.annotations.NullMarked;

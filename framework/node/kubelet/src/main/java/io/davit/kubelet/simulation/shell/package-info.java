/** A minimal shell with common commands, on an in-memory file system. */
@NullMarked
package io.davit.kubelet.simulation.shell;

import org.jspecify.annotations.NullMarked;

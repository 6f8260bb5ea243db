/** A small shell, with the commands that people type in containers, on files that exist in memory alone. */
@NullMarked
package io.davit.node.simulation.shell;

import org.jspecify.annotations.NullMarked;

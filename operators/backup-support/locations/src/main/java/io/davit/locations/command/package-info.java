/** Runs commands in containers, streaming input and output of any size. */
@NullMarked
package io.davit.locations.command;

import org.jspecify.annotations.NullMarked;

/** Options, output formats, logging and error reporting that the commands share. */
@NullMarked
package io.davit.app.cli;

import org.jspecify.annotations.NullMarked;

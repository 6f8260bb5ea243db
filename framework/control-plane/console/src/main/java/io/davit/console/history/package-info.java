/** The changes that the server in this process has retained. */
@NullMarked
package io.davit.console.history;

import org.jspecify.annotations.NullMarked;

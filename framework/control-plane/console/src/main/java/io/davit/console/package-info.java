/** The server side of the web console: its static files, and the sessions through which a browser uses the API. */
@NullMarked
package io.davit.console;

import org.jspecify.annotations.NullMarked;

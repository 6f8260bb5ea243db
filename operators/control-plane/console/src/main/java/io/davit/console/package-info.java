/** The web console's server side: the files of its page, and the sessions by which a browser uses the API. */
@NullMarked
package io.davit.console;

import org.jspecify.annotations.NullMarked;

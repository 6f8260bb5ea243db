/** Starts and stops the API server, the controllers and the bundled operators in one process. */
@NullMarked
package io.davit.app.server;

import org.jspecify.annotations.NullMarked;

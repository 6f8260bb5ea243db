/** The clients with which a standalone application's own code calls its API server. */
@NullMarked
package io.davit.standalone.client;

import org.jspecify.annotations.NullMarked;

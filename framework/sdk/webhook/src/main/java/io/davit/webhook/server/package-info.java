/** The HTTPS server that the API server calls. */
@NullMarked
package io.davit.webhook.server;

import org.jspecify.annotations.NullMarked;

/** The HTTPS port at which the API server asks. */
@NullMarked
package io.davit.webhook.server;

import org.jspecify.annotations.NullMarked;

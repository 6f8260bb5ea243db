/** Serves an application's admission and conversion webhooks and registers them with the API server. */
@NullMarked
package io.davit.webhook;

import org.jspecify.annotations.NullMarked;

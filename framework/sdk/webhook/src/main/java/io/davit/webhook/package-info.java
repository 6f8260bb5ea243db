/** An application's webhooks: its beans answer the API server, which is told of them and trusts them. */
@NullMarked
package io.davit.webhook;

import org.jspecify.annotations.NullMarked;

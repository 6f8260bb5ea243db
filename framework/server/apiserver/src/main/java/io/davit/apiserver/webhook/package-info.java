/** Outbound HTTPS calls to webhooks and other servers. */
@NullMarked
package io.davit.apiserver.webhook;

import org.jspecify.annotations.NullMarked;

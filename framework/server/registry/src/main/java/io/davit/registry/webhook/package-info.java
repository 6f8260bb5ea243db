/** The registry's interface to webhooks: endpoints, clients and failures. */
@NullMarked
package io.davit.registry.webhook;

import org.jspecify.annotations.NullMarked;

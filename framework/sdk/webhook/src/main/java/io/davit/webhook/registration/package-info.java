/** Registers webhooks with the API server: their rules, addresses and CA bundle. */
@NullMarked
package io.davit.webhook.registration;

import org.jspecify.annotations.NullMarked;

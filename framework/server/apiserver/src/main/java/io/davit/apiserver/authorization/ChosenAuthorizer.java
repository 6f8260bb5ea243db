package io.davit.apiserver.authorization;

import org.jspecify.annotations.Nullable;

/**
 * One of the authorizers that are asked in turn.
 *
 * @param name which metrics show
 * @param webhook only where the type is {@code Webhook}
 */
record ChosenAuthorizer(
        AuthorizerType type, String name, @Nullable WebhookSettings webhook) {}

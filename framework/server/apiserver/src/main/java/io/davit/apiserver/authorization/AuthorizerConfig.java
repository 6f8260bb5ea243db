package io.davit.apiserver.authorization;

import org.jspecify.annotations.Nullable;

/**
 * The configuration of one authorizer in the chain.
 *
 * @param name the name used in metrics
 * @param webhook set only for the type {@code Webhook}
 */
record AuthorizerConfig(
        AuthorizerType type, String name, @Nullable WebhookSettings webhook) {}

package io.davit.webhook.server;

/**
 * A webhook request from the API server.
 *
 * @param path such as {@code /check/webpages.example.com}
 */
public record WebhookRequest(String path, byte[] body) {}

package io.davit.network.ingress;

/**
 * An HTTP request as an Ingress controller sees it.
 *
 * @param path begins with a slash
 */
public record Request(boolean secure, String host, String path) {}

package io.davit.test;

import java.net.URI;
import java.net.URISyntaxException;

/**
 * The address at which the API server reaches the webhooks in this JVM.
 *
 * @param host a name or an IP address, without brackets
 * @param port 0 for any free port
 */
record WebhookAddress(String host, int port) {

    static final WebhookAddress LOOPBACK = new WebhookAddress("127.0.0.1", 0);

    /** The Docker host, as a container sees it. */
    static final WebhookAddress DOCKER_HOST = new WebhookAddress("host.docker.internal", 0);

    private static final int MAX_PORT = 65_535;

    /** @throws IllegalArgumentException unless the value is {@code HOST} or {@code HOST:PORT} */
    static WebhookAddress parse(String value) {
        String usage = "expected a host with an optional port, such as 192.168.1.5 or [fd00::5]:9443, or none";
        try {
            URI uri = new URI("https://" + value);
            if (uri.getHost() == null
                    || uri.getUserInfo() != null
                    || !value.equals(uri.getRawAuthority())
                    || uri.getPort() > MAX_PORT) {
                throw new IllegalArgumentException(usage);
            }
            return new WebhookAddress(uri.getHost().replaceAll("[\\[\\]]", ""), Math.max(uri.getPort(), 0));
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException(usage, e);
        }
    }
}

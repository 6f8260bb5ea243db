package io.davit.hpa.keda;

import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** The {@code host} of KEDA's RabbitMQ trigger: the URL of either AMQP or the management API. */
record RabbitMqUrl(URI host) {

    static Optional<RabbitMqUrl> parse(String text) {
        try {
            return Optional.of(new URI(text))
                    .filter(url -> url.getHost() != null
                            && String.valueOf(url.getScheme()).matches("(amqp|http)s?"))
                    .map(RabbitMqUrl::new);
        } catch (URISyntaxException e) {
            return Optional.empty();
        }
    }

    boolean isAmqp() {
        return host.getScheme().startsWith("amqp");
    }

    /**
     * Returns the queue's URL in the management API, without credentials.
     *
     * @param virtualHost empty for the one in the last segment of the path
     */
    String queueUrl(String virtualHost, String queue) {
        String path = host.getRawPath();
        int lastSegment = path.lastIndexOf('/') + 1;
        String name = virtualHost.isEmpty() ? path.substring(lastSegment) : encode(virtualHost);
        return this + path.substring(0, lastSegment).replaceAll("/+$", "") + "/api/queues/"
                + (name.isEmpty() ? encode("/") : name) + "/" + encode(queue);
    }

    private static String encode(String segment) {
        return URLEncoder.encode(segment, StandardCharsets.UTF_8).replace("+", "%20");
    }

    /** Returns the origin of the management API, which for AMQP is assumed to have its default port. */
    @Override
    public String toString() {
        return switch (host.getScheme()) {
            case "amqp" -> "http://" + host.getHost() + ":15672";
            case "amqps" -> "https://" + host.getHost() + ":15671";
            default -> host.getScheme() + "://" + host.getHost() + (host.getPort() < 0 ? "" : ":" + host.getPort());
        };
    }
}

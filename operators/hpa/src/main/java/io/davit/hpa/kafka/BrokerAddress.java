package io.davit.hpa.kafka;

import io.davit.hpa.http.Endpoint;
import java.net.URI;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The address of a Kafka broker. */
public record BrokerAddress(String host, int port) {

    private static final Pattern ADDRESS_PATTERN = Pattern.compile("([-A-Za-z0-9.]+|\\[[0-9A-Fa-f:]+]):(\\d{1,5})");

    /**
     * @throws IllegalArgumentException unless the string has the form {@code host:port}
     */
    public static BrokerAddress parse(String text) {
        Matcher parts = ADDRESS_PATTERN.matcher(text);
        if (!parts.matches()
                || Integer.parseInt(parts.group(2)) > 0xffff
                || URI.create("kafka://" + text).getHost() == null) {
            throw new IllegalArgumentException(
                    "a broker's address must be a host and a port, such as kafka.example.com:9093");
        }
        return new BrokerAddress(parts.group(1), Integer.parseInt(parts.group(2)));
    }

    static BrokerAddress ofAdvertised(String host, int port) {
        return parse((host.contains(":") ? "[" + host + "]" : host) + ":" + port);
    }

    Endpoint toEndpoint() {
        return new Endpoint(URI.create("kafka://" + this), Map.of(), Endpoint.Tls.DEFAULT);
    }

    @Override
    public String toString() {
        return host + ":" + port;
    }
}

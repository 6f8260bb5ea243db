package io.davit.etcd.member;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Optional;

/** Parses the client and peer URLs of members, such as {@code https://10.0.0.1:2379}. */
public final class EtcdUrl {

    private EtcdUrl() {}

    /** Parses a URL; empty if it is invalid. etcd requires a port. */
    public static Optional<URI> parse(String text) {
        try {
            URI uri = new URI(text);
            boolean complete = uri.getHost() != null
                    && uri.getPort() > 0
                    && ("https".equals(uri.getScheme()) || "http".equals(uri.getScheme()));
            return complete ? Optional.of(uri) : Optional.empty();
        } catch (URISyntaxException e) {
            return Optional.empty();
        }
    }
}

package io.davit.apiserver.webhook;

import java.net.URI;
import javax.net.ssl.SSLContext;

/**
 * A webhook's URL and credentials, as read from a kubeconfig.
 *
 * @param token for the {@code Authorization} header; empty for none
 */
public record WebhookTarget(URI server, SSLContext sslContext, String token) {

    /** Omits the token. */
    @Override
    public String toString() {
        return "WebhookTarget[" + server + "]";
    }
}

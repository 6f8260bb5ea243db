package io.davit.apiserver.webhook;

import java.net.URI;
import javax.net.ssl.SSLContext;

/**
 * Another server that is asked or told something, as a kubeconfig names it.
 *
 * @param token for the {@code Authorization} header; empty for none
 */
public record WebhookTarget(URI server, SSLContext tls, String token) {

    /** Never shows the token. */
    @Override
    public String toString() {
        return "WebhookTarget[" + server + "]";
    }
}

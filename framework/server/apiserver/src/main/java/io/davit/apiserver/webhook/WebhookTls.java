package io.davit.apiserver.webhook;

import io.davit.pki.ClientTls;
import io.davit.pki.Credential;
import io.davit.pki.Pem;
import io.davit.pki.PkiException;
import io.davit.registry.webhook.WebhookCallException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** Builds the TLS contexts for webhook calls. */
final class WebhookTls {

    private WebhookTls() {}

    /**
     * Creates a client context.
     *
     * @param caBundle the only trusted CAs, as base64-encoded PEM; empty for the system trust store
     * @param clientCertificate the client certificate; null for none
     */
    static SSLContext createContext(String caBundle, @Nullable Credential clientCertificate) {
        try {
            byte[] pem = Base64.getMimeDecoder().decode(caBundle);
            boolean blank = new String(pem, StandardCharsets.ISO_8859_1).isBlank();
            return ClientTls.trusting(blank ? List.of() : Pem.certificates(pem), clientCertificate);
        } catch (GeneralSecurityException | PkiException | IllegalArgumentException e) {
            throw new WebhookCallException("unable to load root certificates: " + e.getMessage());
        }
    }
}

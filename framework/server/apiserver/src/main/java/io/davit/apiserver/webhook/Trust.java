package io.davit.apiserver.webhook;

import io.davit.pki.ClientTls;
import io.davit.pki.Credential;
import io.davit.pki.Pem;
import io.davit.pki.PkiException;
import io.davit.registry.webhook.WebhookFailure;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** Who is trusted to be a webhook. */
final class Trust {

    private Trust() {}

    /**
     * A client's side of TLS.
     *
     * @param caBundle base64 of PEM certificates that alone are trusted; empty for what the machine trusts
     * @param user whose certificate to show; null for nobody's
     */
    static SSLContext context(String caBundle, @Nullable Credential user) {
        try {
            byte[] pem = Base64.getMimeDecoder().decode(caBundle);
            boolean blank = new String(pem, StandardCharsets.ISO_8859_1).isBlank();
            return ClientTls.trusting(blank ? List.of() : Pem.certificates(pem), user);
        } catch (GeneralSecurityException | PkiException | IllegalArgumentException e) {
            throw new WebhookFailure("unable to load root certificates: " + e.getMessage());
        }
    }
}

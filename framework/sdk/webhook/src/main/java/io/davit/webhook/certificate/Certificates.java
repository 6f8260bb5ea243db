package io.davit.webhook.certificate;

import io.davit.pki.Credential;
import java.security.cert.X509Certificate;
import java.util.List;

/** What the webhooks' server shows, and whom the API server has to trust for it. */
public interface Certificates {

    /** What to show now. */
    Credential serving();

    /** Whom to trust now: also for what other replicas show, and for what will be shown next. */
    List<X509Certificate> authorities();

    /**
     * Takes over what others have renewed, and renews what is due. Asked now and then, always after the API server was told of the present
     * {@link #authorities}.
     *
     * @throws RuntimeException when that cannot be had now; then everything is as before
     */
    void refresh();
}

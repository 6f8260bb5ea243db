package io.davit.apiserver.server;

import io.davit.pki.Authorities;
import io.davit.pki.Keyring;
import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Trusts client certificates of the keyring's CA and of any additional CAs.
 *
 * <p>Other certificates fail the handshake. TLS cannot convey the reason, so it is logged, with a rate limit.
 */
final class ClientTrustManager extends X509ExtendedTrustManager {

    private static final Logger LOG = LoggerFactory.getLogger(ClientTrustManager.class);
    private static final long LOG_INTERVAL_NANOS = 10_000_000_000L;

    private final Keyring keyring;
    private final List<X509Certificate> additionalCas;
    private final AtomicLong lastLogNanos = new AtomicLong(System.nanoTime() - LOG_INTERVAL_NANOS);
    private volatile TrustState trustState;

    private record TrustState(X509Certificate ca, X509ExtendedTrustManager manager) {}

    ClientTrustManager(Keyring keyring, List<X509Certificate> additionalCas) {
        this.keyring = keyring;
        this.additionalCas = additionalCas;
        this.trustState = createTrustState(keyring.authority());
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        runTrustCheck(chain, manager -> manager.checkClientTrusted(chain, type, engine));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        runTrustCheck(chain, manager -> manager.checkClientTrusted(chain, type, socket));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        runTrustCheck(chain, manager -> manager.checkClientTrusted(chain, type));
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return withAdditionalCas(keyring.authority()).toArray(X509Certificate[]::new);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        throw new CertificateException("this trust manager only verifies clients");
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        checkServerTrusted(chain, type);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        checkServerTrusted(chain, type);
    }

    private interface TrustCheck {
        void run(X509ExtendedTrustManager manager) throws CertificateException;
    }

    private void runTrustCheck(X509Certificate[] chain, TrustCheck check) throws CertificateException {
        try {
            check.run(currentTrustManager());
        } catch (CertificateException e) {
            logRejection(chain);
            throw e;
        }
    }

    private X509ExtendedTrustManager currentTrustManager() {
        TrustState cached = trustState;
        if (!cached.ca.equals(keyring.authority())) {
            cached = createTrustState(keyring.authority());
            trustState = cached;
        }
        return cached.manager;
    }

    private void logRejection(X509Certificate[] chain) {
        long last = lastLogNanos.get();
        long now = System.nanoTime();
        if (now - last >= LOG_INTERVAL_NANOS && lastLogNanos.compareAndSet(last, now)) {
            X509Certificate certificate = chain[0];
            LOG.warn(
                    "rejected a client: its certificate for {} {}",
                    certificate.getSubjectX500Principal().getName(),
                    describeRejection(certificate));
        }
    }

    private static String describeRejection(X509Certificate certificate) {
        try {
            certificate.checkValidity();
            return "is not signed by this server's CA. Use this server's kubeconfig";
        } catch (CertificateExpiredException e) {
            return "expired at " + certificate.getNotAfter().toInstant() + ". Use the current kubeconfig";
        } catch (CertificateNotYetValidException e) {
            return "is not valid until " + certificate.getNotBefore().toInstant()
                    + ". The clock was ahead when it was issued, or is behind now. Use the current kubeconfig";
        }
    }

    private TrustState createTrustState(X509Certificate ca) {
        return new TrustState(ca, Authorities.trusting(withAdditionalCas(ca)));
    }

    private List<X509Certificate> withAdditionalCas(X509Certificate ca) {
        return Stream.concat(Stream.of(ca), additionalCas.stream()).toList();
    }
}

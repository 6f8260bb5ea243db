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
    private static final long WHILE = 10_000_000_000L;

    private final Keyring keyring;
    private final List<X509Certificate> others;
    private final AtomicLong told = new AtomicLong(System.nanoTime() - WHILE);
    private volatile Trusted trusted;

    private record Trusted(X509Certificate authority, X509ExtendedTrustManager manager) {}

    ClientTrustManager(Keyring keyring, List<X509Certificate> others) {
        this.keyring = keyring;
        this.others = others;
        this.trusted = trusting(keyring.authority());
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        check(chain, manager -> manager.checkClientTrusted(chain, type, engine));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        check(chain, manager -> manager.checkClientTrusted(chain, type, socket));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        check(chain, manager -> manager.checkClientTrusted(chain, type));
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return authorities(keyring.authority()).toArray(X509Certificate[]::new);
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

    private interface Check {
        void with(X509ExtendedTrustManager manager) throws CertificateException;
    }

    private void check(X509Certificate[] chain, Check check) throws CertificateException {
        try {
            check.with(current());
        } catch (CertificateException e) {
            tell(chain);
            throw e;
        }
    }

    private X509ExtendedTrustManager current() {
        Trusted known = trusted;
        if (!known.authority.equals(keyring.authority())) {
            known = trusting(keyring.authority());
            trusted = known;
        }
        return known.manager;
    }

    private void tell(X509Certificate[] chain) {
        long last = told.get();
        long now = System.nanoTime();
        if (now - last >= WHILE && told.compareAndSet(last, now)) {
            X509Certificate shown = chain[0];
            LOG.warn(
                    "rejected a client: its certificate for {} {}",
                    shown.getSubjectX500Principal().getName(),
                    reason(shown));
        }
    }

    private static String reason(X509Certificate shown) {
        try {
            shown.checkValidity();
            return "is not signed by this server's CA. Use this server's kubeconfig";
        } catch (CertificateExpiredException e) {
            return "expired at " + shown.getNotAfter().toInstant() + ". Use the current kubeconfig";
        } catch (CertificateNotYetValidException e) {
            return "is not valid until " + shown.getNotBefore().toInstant()
                    + ". The clock was ahead when it was issued, or is behind now. Use the current kubeconfig";
        }
    }

    private Trusted trusting(X509Certificate authority) {
        return new Trusted(authority, Authorities.trusting(authorities(authority)));
    }

    private List<X509Certificate> authorities(X509Certificate authority) {
        return Stream.concat(Stream.of(authority), others.stream()).toList();
    }
}

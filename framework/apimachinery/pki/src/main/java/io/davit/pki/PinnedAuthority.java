package io.davit.pki;

import java.net.Socket;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Trusts servers whose CA matches a pinned public key hash. They must include the CA certificate in their chain.
 *
 * @see <a href="https://kubernetes.io/docs/reference/setup-tools/kubeadm/kubeadm-join/">{@code
 *     --discovery-token-ca-cert-hash} of kubeadm join</a>
 */
public final class PinnedAuthority extends X509ExtendedTrustManager {

    private final String pinnedCaHash;

    PinnedAuthority(String pinnedCaHash) {
        this.pinnedCaHash = pinnedCaHash;
    }

    /** Returns the hash of a CA's public key in kubeadm's format: {@code sha256:} and lowercase hexadecimal. */
    public static String hash(X509Certificate ca) {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256")
                    .digest(ca.getPublicKey().getEncoded());
            return "sha256:" + HexFormat.of().formatHex(digest);
        } catch (NoSuchAlgorithmException e) {
            throw new PkiException("cannot compute the CA hash: " + e.getMessage(), e);
        }
    }

    /**
     * Returns a standard trust manager for the pinned CA, which checks signature, validity, key usage and host name.
     */
    private X509ExtendedTrustManager trustManagerFor(X509Certificate[] chain) throws CertificateException {
        List<X509Certificate> certificates = Stream.of(chain)
                .skip(1)
                .filter(each -> hash(each).equalsIgnoreCase(pinnedCaHash))
                .toList();
        if (certificates.isEmpty()) {
            throw new CertificateException("the server's CA does not match the pinned hash");
        }
        return Authorities.trusting(certificates);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        trustManagerFor(chain).checkServerTrusted(chain, type);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        trustManagerFor(chain).checkServerTrusted(chain, type, socket);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        trustManagerFor(chain).checkServerTrusted(chain, type, engine);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        throw new CertificateException("CA pinning applies only to server certificates");
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        checkClientTrusted(chain, type);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        checkClientTrusted(chain, type);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }
}

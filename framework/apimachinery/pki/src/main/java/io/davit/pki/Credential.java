package io.davit.pki;

import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAKey;
import java.util.List;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;

/**
 * A private key with its certificate chain.
 *
 * @param key the private key; Davit generates RSA for clients and EC P-256 for servers and CAs
 * @param chain the leaf certificate, followed by its issuers
 */
public record Credential(PrivateKey key, List<X509Certificate> chain) {

    public Credential {
        chain = List.copyOf(chain);
        if (chain.isEmpty()) {
            throw new IllegalArgumentException("a credential needs a certificate");
        }
    }

    /** Parses PEM certificates and a key in PKCS #8 (EC, RSA or EdDSA), PKCS #1 (RSA) or SEC 1 (EC). */
    public static Credential fromPem(byte[] certificates, byte[] key) throws GeneralSecurityException {
        return new Credential(Pem.decodePrivateKey(key), Pem.certificates(certificates));
    }

    /** Returns the leaf certificate. */
    public X509Certificate certificate() {
        return chain.getFirst();
    }

    KeyPair keyPair() {
        return new KeyPair(certificate().getPublicKey(), key);
    }

    /** Returns whether the key matches the leaf certificate. */
    boolean keyMatchesCertificate() {
        PublicKey publicKey = certificate().getPublicKey();
        if (key instanceof RSAKey ours && publicKey instanceof RSAKey theirs) {
            return ours.getModulus().equals(theirs.getModulus());
        }
        byte[] challenge = {1, 2, 3};
        try {
            Signature signer = Signature.getInstance("SHA256withECDSA");
            signer.initSign(key);
            signer.update(challenge);
            byte[] signature = signer.sign();
            signer.initVerify(publicKey);
            signer.update(challenge);
            return signer.verify(signature);
        } catch (GeneralSecurityException differentKind) {
            return false;
        }
    }

    /** Returns the common name of the certificate's subject; empty if it has none. */
    public String owner() {
        return owner(certificate());
    }

    /** Returns the common name of a certificate's subject; empty if it has none. */
    public static String owner(X509Certificate certificate) {
        try {
            for (Rdn part : new LdapName(certificate.getSubjectX500Principal().getName()).getRdns()) {
                if (part.getType().equalsIgnoreCase("CN")) {
                    return part.getValue().toString();
                }
            }
        } catch (InvalidNameException e) {
            throw new IllegalStateException("cannot parse the certificate's subject", e);
        }
        return "";
    }

    /** Returns the certificate chain as PEM. */
    public String certificatePem() {
        return Pem.certificates(chain);
    }

    /** Returns the private key as PKCS #8 PEM. */
    public String keyPem() {
        return Pem.encodePrivateKey(key);
    }

    /** Omits the private key. */
    @Override
    public String toString() {
        return "Credential[" + certificate().getSubjectX500Principal().getName() + "]";
    }
}

package io.davit.pki;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.util.Base64;
import java.util.List;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequestBuilder;

/** A new private key, and the certificate signing request (PKCS #10) for it. */
public final class KeyRequest {

    private final PrivateKey key;
    private final String pem;

    private KeyRequest(PrivateKey key, String pem) {
        this.key = key;
        this.pem = pem;
    }

    /** Creates a request for a user in some groups. The key is RSA, which every client library supports. */
    public static KeyRequest of(String user, List<String> groups) {
        X500NameBuilder subject = new X500NameBuilder();
        groups.forEach(group -> subject.addRDN(BCStyle.O, group));
        subject.addRDN(BCStyle.CN, user);
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
            generator.initialize(2048);
            KeyPair pair = generator.generateKeyPair();
            byte[] request = new JcaPKCS10CertificationRequestBuilder(subject.build(), pair.getPublic())
                    .build(new JcaContentSignerBuilder("SHA256withRSA").build(pair.getPrivate()))
                    .getEncoded();
            String lines = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(request);
            return new KeyRequest(
                    pair.getPrivate(),
                    "-----BEGIN CERTIFICATE REQUEST-----\n" + lines + "\n-----END CERTIFICATE REQUEST-----\n");
        } catch (GeneralSecurityException | OperatorCreationException | IOException e) {
            throw new PkiException("cannot create a certificate signing request: " + e.getMessage(), e);
        }
    }

    /** Returns the request as PEM, which contains no secrets. */
    public String pem() {
        return pem;
    }

    /** Combines the private key with the issued certificate. */
    public Credential with(byte[] certificatePem) {
        try {
            return new Credential(key, Pem.certificates(certificatePem));
        } catch (GeneralSecurityException e) {
            throw new PkiException("the issued certificate cannot be read: " + e.getMessage(), e);
        }
    }
}

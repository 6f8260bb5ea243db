package io.davit.generator.samples.certificate;

import static io.davit.operator.Resources.text;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;

/** Signs certificates with the key in an issuer's Secret. Stands in for application code. */
interface Authority {

    /** {@code tls.crt} and {@code tls.key} in base 64. */
    Map<String, String> sign(Certificate.Spec desired, Secret issuer, Instant from);

    default Secret issue(Certificate.Spec desired, Secret issuer, Instant from) {
        return new SecretBuilder()
                .withNewMetadata()
                .addToAnnotations("example.com/for", desired.toString())
                .endMetadata()
                .withType("kubernetes.io/tls")
                .withData(sign(desired, issuer, from))
                .build();
    }

    static boolean isFor(Certificate.Spec desired, Secret pair) {
        return desired.toString().equals(pair.getMetadata().getAnnotations().get("example.com/for"));
    }

    static Instant end(Secret pair) {
        return read(pair).getNotAfter().toInstant();
    }

    /** Returns the time at which a third of the certificate's lifetime remains. */
    static Instant renewal(Secret pair) {
        return end(pair)
                .minus(Duration.between(read(pair).getNotBefore().toInstant(), end(pair))
                        .dividedBy(3));
    }

    private static X509Certificate read(Secret pair) {
        try {
            var pem = new ByteArrayInputStream(text(pair, "tls.crt").getBytes(StandardCharsets.UTF_8));
            return (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(pem);
        } catch (CertificateException e) {
            throw new IllegalStateException("tls.crt is not a certificate", e);
        }
    }
}

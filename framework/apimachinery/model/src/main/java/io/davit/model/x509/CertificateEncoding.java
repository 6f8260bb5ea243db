package io.davit.model.x509;

import static io.davit.model.x509.DerElement.EXPLICIT_0;
import static io.davit.model.x509.DerElement.SEQUENCE;

import java.util.List;
import javax.security.auth.x500.X500Principal;

/**
 * The names in the DER encoding of a certificate.
 *
 * @see <a href="https://www.rfc-editor.org/rfc/rfc5280#section-4.1">RFC 5280</a>
 */
record CertificateEncoding(DerElement certificate) {

    /** It has no common name, because the JDK would match that against host names. */
    private static final DerElement PLACEHOLDER_NAME =
            DerElement.parse(new X500Principal("OU=empty name").getEncoded());

    /** Returns the {@code TBSCertificate}, which is what the issuer has signed. */
    DerElement signedPart() {
        return certificate.child(0, SEQUENCE);
    }

    X500Principal issuer() {
        return new X500Principal(name(issuerIndex()).encoded());
    }

    X500Principal subject() {
        return new X500Principal(name(subjectIndex()).encoded());
    }

    boolean hasEmptyName() {
        return isEmpty(issuerIndex()) || isEmpty(subjectIndex());
    }

    /** Returns the certificate with the same placeholder for each empty name. Its signature no longer matches. */
    byte[] withPlaceholderNames() {
        DerElement renamed = signedPart();
        for (int index : List.of(issuerIndex(), subjectIndex())) {
            if (isEmpty(index)) {
                renamed = renamed.withChild(index, PLACEHOLDER_NAME);
            }
        }
        return certificate.withChild(0, renamed).encoded();
    }

    private boolean isEmpty(int nameIndex) {
        return name(nameIndex).children().isEmpty();
    }

    private DerElement name(int index) {
        return signedPart().child(index, SEQUENCE);
    }

    /** The issuer follows the optional version, the serial number and the signature algorithm. */
    private int issuerIndex() {
        List<DerElement> fields = signedPart().children();
        return !fields.isEmpty() && fields.getFirst().tag() == EXPLICIT_0 ? 3 : 2;
    }

    /** The subject follows the issuer and the validity. */
    private int subjectIndex() {
        return issuerIndex() + 2;
    }
}

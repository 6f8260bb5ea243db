package io.davit.builtin.certificates;

import io.davit.model.name.DistinguishedName;
import io.davit.model.x509.DerElement;
import java.util.List;
import javax.security.auth.x500.X500Principal;

/** Reads the subject of a certificate signing request. */
public final class CertificateSubject {

    private CertificateSubject() {}

    /**
     * Returns the organizations in a request's subject, which Kubernetes treats as groups; empty if the request is
     * malformed.
     *
     * @param request the value of {@code spec.request}: Base64-encoded PEM
     * @see <a href="https://www.rfc-editor.org/rfc/rfc2986">RFC 2986</a>
     */
    public static List<String> parseOrganizations(String request) {
        try {
            return DistinguishedName.values(readSubject(CertificateRequestRules.toDer(request)), "O");
        } catch (IllegalArgumentException unreadable) {
            return List.of();
        }
    }

    /** Extracts the subject, which follows the version in {@code CertificationRequestInfo}. */
    private static X500Principal readSubject(byte[] der) {
        DerElement information = DerElement.parse(der).child(0, DerElement.SEQUENCE);
        return new X500Principal(information.child(1, DerElement.SEQUENCE).encoded());
    }
}

package io.davit.builtin.certificates;

import io.davit.model.name.DistinguishedName;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.List;
import javax.security.auth.x500.X500Principal;

/** Reads the subject of a certificate signing request. */
public final class CertificateSubject {

    private static final int DER_SEQUENCE_TAG = 0x30;
    private static final int DER_LONG_FORM_FLAG = 0x80;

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
        } catch (IllegalArgumentException | BufferUnderflowException unreadable) {
            return List.of();
        }
    }

    /** Extracts the subject, which follows the version in {@code CertificationRequestInfo}. */
    private static X500Principal readSubject(byte[] der) {
        ByteBuffer information = readDerElementContent(readDerElementContent(ByteBuffer.wrap(der)));
        readDerElementContent(information);
        information.mark();
        ByteBuffer subject = readDerElementContent(information);
        byte[] encoded = new byte[information.position() - information.reset().position()];
        information.get(encoded);
        if ((encoded[0] & 0xff) != DER_SEQUENCE_TAG || subject.remaining() >= encoded.length) {
            throw new IllegalArgumentException("no subject");
        }
        return new X500Principal(encoded);
    }

    /** Returns the content of the next DER element, and advances past it. */
    private static ByteBuffer readDerElementContent(ByteBuffer elements) {
        elements.get();
        int length = elements.get() & 0xff;
        if (length >= DER_LONG_FORM_FLAG) {
            int bytes = length - DER_LONG_FORM_FLAG;
            length = 0;
            for (int i = 0; i < bytes; i++) {
                length = length << 8 | elements.get() & 0xff;
            }
        }
        if (length < 0 || length > elements.remaining()) {
            throw new BufferUnderflowException();
        }
        ByteBuffer content = elements.slice(elements.position(), length);
        elements.position(elements.position() + length);
        return content;
    }
}

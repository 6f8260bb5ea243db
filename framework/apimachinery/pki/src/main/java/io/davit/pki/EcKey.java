package io.davit.pki;

import static io.davit.model.x509.DerElement.EXPLICIT_0;
import static io.davit.model.x509.DerElement.OCTET_STRING;
import static io.davit.model.x509.DerElement.SEQUENCE;

import io.davit.model.x509.DerElement;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import java.util.List;

/**
 * Handles EC private keys in the SEC 1 format that OpenSSL and cfssl write, which is PKCS #8 without its header.
 *
 * @see <a href="https://www.rfc-editor.org/rfc/rfc5915#section-3">RFC 5915</a>
 */
final class EcKey {

    private static final int PARAMETERS_INDEX = 2;
    private static final int OID_TAG = 0x06;
    private static final DerElement EC_PUBLIC_KEY_OID =
            DerElement.parse(HexFormat.of().parseHex("06072a8648ce3d0201"));
    private static final DerElement PKCS8_VERSION =
            DerElement.parse(HexFormat.of().parseHex("020100"));

    private EcKey() {}

    static byte[] toPkcs8(byte[] encoded) throws GeneralSecurityException {
        try {
            DerElement key = DerElement.parse(encoded);
            DerElement curve = key.child(PARAMETERS_INDEX, EXPLICIT_0).child(0, OID_TAG);
            DerElement algorithm = DerElement.of(SEQUENCE, List.of(EC_PUBLIC_KEY_OID, curve));
            return DerElement.of(SEQUENCE, List.of(PKCS8_VERSION, algorithm, DerElement.of(OCTET_STRING, List.of(key))))
                    .encoded();
        } catch (IllegalArgumentException e) {
            throw new GeneralSecurityException("the EC private key is truncated or does not name its curve", e);
        }
    }
}

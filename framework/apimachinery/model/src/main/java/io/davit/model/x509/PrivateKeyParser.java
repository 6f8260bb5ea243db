package io.davit.model.x509;

import static io.davit.model.x509.DerElement.EXPLICIT_0;
import static io.davit.model.x509.DerElement.OCTET_STRING;
import static io.davit.model.x509.DerElement.SEQUENCE;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses private keys as Go's {@code crypto/tls} does: the first PEM block with a key, in PKCS #8, PKCS #1 or SEC 1, whatever its
 * label says. It skips other blocks, such as certificates and EC parameters.
 *
 * @see <a href="https://www.rfc-editor.org/rfc/rfc5958#section-2">RFC 5958</a>
 * @see <a href="https://www.rfc-editor.org/rfc/rfc8017#appendix-A.1.2">RFC 8017</a>
 * @see <a href="https://www.rfc-editor.org/rfc/rfc5915#section-3">RFC 5915</a>
 */
public final class PrivateKeyParser {

    private static final Pattern BLOCK_PATTERN =
            Pattern.compile("-----BEGIN ([A-Z0-9 ]*PRIVATE KEY)-----(.*?)-----END \\1-----", Pattern.DOTALL);

    /** Davit's own algorithms come first. */
    private static final List<String> ALGORITHMS = List.of("EC", "RSA", "EdDSA");

    private static final int INTEGER = 0x02;
    private static final int OBJECT_IDENTIFIER = 0x06;
    private static final int EC_PARAMETERS_INDEX = 2;
    private static final DerElement PKCS8_VERSION = fromHex("020100");
    private static final DerElement RSA_ALGORITHM = fromHex("300d06092a864886f70d0101010500");
    private static final DerElement EC_PUBLIC_KEY_OID = fromHex("06072a8648ce3d0201");

    private PrivateKeyParser() {}

    public static PrivateKey parse(byte[] pem) throws GeneralSecurityException {
        Matcher block = BLOCK_PATTERN.matcher(new String(pem, StandardCharsets.US_ASCII));
        if (!block.find()) {
            throw new GeneralSecurityException("no PKCS #8, RSA or EC private key found");
        }
        if (block.group(1).startsWith("ENCRYPTED") || block.group(2).contains("Proc-Type:")) {
            throw new GeneralSecurityException("the private key is encrypted");
        }
        byte[] der;
        try {
            der = Base64.getMimeDecoder().decode(block.group(2));
        } catch (IllegalArgumentException e) {
            throw new GeneralSecurityException("the private key is not base64", e);
        }
        try {
            return decode(new PKCS8EncodedKeySpec(toPkcs8(DerElement.parse(der)).encoded()));
        } catch (IllegalArgumentException e) {
            throw new GeneralSecurityException("the private key is truncated or does not name its curve", e);
        }
    }

    /** The element after the version tells the formats apart. */
    private static DerElement toPkcs8(DerElement key) {
        List<DerElement> children = key.children();
        return switch (children.size() < 2 ? SEQUENCE : children.get(1).tag()) {
            case INTEGER -> wrap(RSA_ALGORITHM, key);
            case OCTET_STRING -> {
                DerElement curve = key.child(EC_PARAMETERS_INDEX, EXPLICIT_0).child(0, OBJECT_IDENTIFIER);
                yield wrap(DerElement.of(SEQUENCE, List.of(EC_PUBLIC_KEY_OID, curve)), key);
            }
            default -> key;
        };
    }

    private static DerElement wrap(DerElement algorithm, DerElement key) {
        return DerElement.of(SEQUENCE, List.of(PKCS8_VERSION, algorithm, DerElement.of(OCTET_STRING, List.of(key))));
    }

    private static PrivateKey decode(PKCS8EncodedKeySpec encoded) throws GeneralSecurityException {
        InvalidKeySpecException wrong = new InvalidKeySpecException("unsupported private key type");
        for (String algorithm : ALGORITHMS) {
            try {
                return KeyFactory.getInstance(algorithm).generatePrivate(encoded);
            } catch (InvalidKeySpecException e) {
                wrong.addSuppressed(e);
            }
        }
        throw wrong;
    }

    private static DerElement fromHex(String hex) {
        return DerElement.parse(HexFormat.of().parseHex(hex));
    }
}

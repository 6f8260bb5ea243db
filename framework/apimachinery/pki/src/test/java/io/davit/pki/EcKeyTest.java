package io.davit.pki;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.security.interfaces.ECPrivateKey;
import java.security.spec.ECGenParameterSpec;
import java.util.Arrays;
import java.util.Base64;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EcKeyTest {

    @ParameterizedTest
    @CsvSource({"secp256r1,1.2.840.10045.3.1.7", "secp384r1,1.3.132.0.34", "secp521r1,1.3.132.0.35"})
    void parsesOpensslKeys(String curve, String curveOid) throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec(curve));
        ECPrivateKey key = (ECPrivateKey) generator.generateKeyPair().getPrivate();
        byte[] bare = new org.bouncycastle.asn1.sec.ECPrivateKey(
                        key.getParams().getOrder().bitLength(), key.getS(), new ASN1ObjectIdentifier(curveOid))
                .getEncoded();

        ECPrivateKey read = (ECPrivateKey) Pem.decodePrivateKey(toPem(bare));

        assertThat(read.getS()).isEqualTo(key.getS());
        assertThat(read.getParams().getCurve()).isEqualTo(key.getParams().getCurve());
        assertThatThrownBy(() -> Pem.decodePrivateKey(toPem(Arrays.copyOf(bare, 20))))
                .isInstanceOf(GeneralSecurityException.class);
    }

    @Test
    void rejectsKeyWithoutCurveParameters() {
        assertThatThrownBy(
                        () -> Pem.decodePrivateKey(toPem(new byte[] {0x30, 0x06, 0x02, 0x01, 0x01, 0x04, 0x01, 0x07})))
                .isInstanceOf(GeneralSecurityException.class);
    }

    private static byte[] toPem(byte[] key) {
        return ("-----BEGIN EC PRIVATE KEY-----\n" + Base64.getMimeEncoder().encodeToString(key)
                        + "\n-----END EC PRIVATE KEY-----\n")
                .getBytes(StandardCharsets.US_ASCII);
    }
}

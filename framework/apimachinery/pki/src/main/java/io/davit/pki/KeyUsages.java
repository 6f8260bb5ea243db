package io.davit.pki;

import static java.util.Map.entry;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;

/**
 * The key usage and extended key usage of a certificate.
 *
 * @param bits the key usage bits
 * @param purposes the extended key usage purposes
 */
record KeyUsages(int bits, List<KeyPurposeId> purposes) {

    private static final Map<String, Integer> BITS_BY_USAGE = Map.ofEntries(
            entry("signing", KeyUsage.digitalSignature),
            entry("digital signature", KeyUsage.digitalSignature),
            entry("content commitment", KeyUsage.nonRepudiation),
            entry("key encipherment", KeyUsage.keyEncipherment),
            entry("key agreement", KeyUsage.keyAgreement),
            entry("data encipherment", KeyUsage.dataEncipherment),
            entry("cert sign", KeyUsage.keyCertSign),
            entry("crl sign", KeyUsage.cRLSign),
            entry("encipher only", KeyUsage.encipherOnly),
            entry("decipher only", KeyUsage.decipherOnly));

    private static final Map<String, KeyPurposeId> PURPOSES_BY_USAGE = Map.ofEntries(
            entry("any", KeyPurposeId.anyExtendedKeyUsage),
            entry("server auth", KeyPurposeId.id_kp_serverAuth),
            entry("client auth", KeyPurposeId.id_kp_clientAuth),
            entry("code signing", KeyPurposeId.id_kp_codeSigning),
            entry("email protection", KeyPurposeId.id_kp_emailProtection),
            entry("s/mime", KeyPurposeId.id_kp_emailProtection),
            entry("ipsec end system", KeyPurposeId.id_kp_ipsecEndSystem),
            entry("ipsec tunnel", KeyPurposeId.id_kp_ipsecTunnel),
            entry("ipsec user", KeyPurposeId.id_kp_ipsecUser),
            entry("timestamping", KeyPurposeId.id_kp_timeStamping),
            entry("ocsp signing", KeyPurposeId.id_kp_OCSPSigning),
            entry("microsoft sgc", KeyPurposeId.id_kp_msSGC),
            entry("netscape sgc", KeyPurposeId.id_kp_nsSGC));

    /** Parses Kubernetes key usage names. */
    static KeyUsages parse(Collection<String> usages) {
        int bits = 0;
        List<KeyPurposeId> purposes = new ArrayList<>();
        for (String usage : usages) {
            Integer bit = BITS_BY_USAGE.get(usage);
            KeyPurposeId purpose = PURPOSES_BY_USAGE.get(usage);
            if (bit == null && purpose == null) {
                throw new PkiException("unrecognized usage value: " + usage);
            }
            bits |= bit == null ? 0 : bit;
            if (purpose != null && !purposes.contains(purpose)) {
                purposes.add(purpose);
            }
        }
        return new KeyUsages(bits, List.copyOf(purposes));
    }
}

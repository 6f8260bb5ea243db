package io.davit.pki;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.util.Arrays;
import java.util.Base64;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.ASN1String;
import org.bouncycastle.asn1.x500.AttributeTypeAndValue;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.Extensions;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentVerifierProviderBuilder;
import org.bouncycastle.pkcs.PKCSException;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequest;
import org.jspecify.annotations.Nullable;

/**
 * A certificate signing request (PKCS #10), whose signature has been checked.
 *
 * @see <a href="https://www.rfc-editor.org/rfc/rfc2986">RFC 2986</a>
 */
public final class SigningRequest {

    private static final String PEM_HEADER = "-----BEGIN CERTIFICATE REQUEST-----";
    private static final String PEM_FOOTER = "-----END CERTIFICATE REQUEST-----";

    /** The types of subject alternative names that Kubernetes supports. */
    public enum NameKind {
        DNS,
        EMAIL,
        ADDRESS,
        URI
    }

    private final X500Name subject;
    private final PublicKey publicKey;
    private final List<GeneralName> alternativeNames;

    private SigningRequest(JcaPKCS10CertificationRequest request) throws GeneralSecurityException {
        this.subject = request.getSubject();
        this.publicKey = request.getPublicKey();
        this.alternativeNames = parseAlternativeNames(request.getRequestedExtensions());
    }

    /**
     * Parses a request.
     *
     * @throws PkiException if it is malformed, or is not signed with its own key
     */
    public static SigningRequest fromPem(byte[] pem) {
        String text = new String(pem, StandardCharsets.US_ASCII);
        int start = text.indexOf(PEM_HEADER);
        int end = text.indexOf(PEM_FOOTER, Math.max(start, 0));
        if (start < 0 || end < 0) {
            throw new PkiException("PEM block type must be CERTIFICATE REQUEST");
        }
        try {
            JcaPKCS10CertificationRequest request = new JcaPKCS10CertificationRequest(
                    Base64.getMimeDecoder().decode(text.substring(start + PEM_HEADER.length(), end)));
            SigningRequest read = new SigningRequest(request);
            if (!request.isSignatureValid(new JcaContentVerifierProviderBuilder().build(read.publicKey))) {
                throw new PkiException("the request's signature does not match its public key");
            }
            return read;
        } catch (IOException
                | GeneralSecurityException
                | OperatorCreationException
                | PKCSException
                | IllegalArgumentException e) {
            throw new PkiException("the request cannot be read: " + e.getMessage(), e);
        }
    }

    /** Returns the common name, which Kubernetes uses as the user name, or an empty string. */
    public String commonName() {
        return subjectValues(BCStyle.CN).reduce("", (first, last) -> last);
    }

    /** Returns the organizations, which Kubernetes uses as groups. */
    public List<String> organizations() {
        return subjectValues(BCStyle.O).toList();
    }

    /** Returns the types of subject alternative names in the request. */
    public Set<NameKind> names() {
        EnumSet<NameKind> kinds = EnumSet.noneOf(NameKind.class);
        alternativeNames.forEach(name -> kinds.add(toNameKind(name.getTagNo())));
        return kinds;
    }

    X500Name subject() {
        return subject;
    }

    PublicKey publicKey() {
        return publicKey;
    }

    /** Returns the subject alternative names that can be copied to a certificate. */
    GeneralName[] alternativeNames() {
        return alternativeNames.toArray(GeneralName[]::new);
    }

    private Stream<String> subjectValues(ASN1ObjectIdentifier type) {
        return Arrays.stream(subject.getRDNs())
                .flatMap(part -> Arrays.stream(part.getTypesAndValues()))
                .filter(part -> part.getType().equals(type))
                .map(AttributeTypeAndValue::getValue)
                .filter(ASN1String.class::isInstance)
                .map(value -> ((ASN1String) value).getString());
    }

    private static List<GeneralName> parseAlternativeNames(@Nullable Extensions extensions) {
        GeneralNames names =
                extensions == null ? null : GeneralNames.fromExtensions(extensions, Extension.subjectAlternativeName);
        return names == null
                ? List.of()
                : Arrays.stream(names.getNames())
                        .filter(name -> isSupportedTag(name.getTagNo()))
                        .toList();
    }

    private static boolean isSupportedTag(int tag) {
        return tag == GeneralName.dNSName
                || tag == GeneralName.rfc822Name
                || tag == GeneralName.iPAddress
                || tag == GeneralName.uniformResourceIdentifier;
    }

    private static NameKind toNameKind(int tag) {
        return switch (tag) {
            case GeneralName.dNSName -> NameKind.DNS;
            case GeneralName.rfc822Name -> NameKind.EMAIL;
            case GeneralName.iPAddress -> NameKind.ADDRESS;
            default -> NameKind.URI;
        };
    }
}

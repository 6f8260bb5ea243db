package io.davit.model.x509;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.NoSuchAlgorithmException;
import java.security.NoSuchProviderException;
import java.security.Principal;
import java.security.Provider;
import java.security.PublicKey;
import java.security.Signature;
import java.security.SignatureException;
import java.security.cert.CertificateEncodingException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateFactory;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.X509Certificate;
import java.security.spec.PSSParameterSpec;
import java.util.Date;
import java.util.Set;
import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.Nullable;

/**
 * A certificate with a placeholder for each empty name, also in its encoding, which the JDK's path validation parses
 * again. Its signature is verified against the original, so the JDK can apply all its checks.
 */
@SuppressWarnings("serial") // Certificate.writeReplace serializes only the encoding.
sealed class RenamedCertificate extends X509Certificate permits EmptyNameCertificate {

    private static final String RSA_PSS = "RSASSA-PSS";

    final CertificateEncoding original;
    private final X509Certificate renamed;

    RenamedCertificate(CertificateEncoding original) throws CertificateException {
        this.original = original;
        this.renamed = (X509Certificate) CertificateFactory.getInstance("X.509")
                .generateCertificate(new ByteArrayInputStream(original.withPlaceholderNames()));
    }

    @Override
    public void verify(PublicKey key) throws NoSuchAlgorithmException, InvalidKeyException, SignatureException {
        verifyOriginal(key, Signature.getInstance(getSigAlgName()));
    }

    @Override
    public void verify(PublicKey key, @Nullable String provider)
            throws NoSuchAlgorithmException, InvalidKeyException, NoSuchProviderException, SignatureException {
        if (provider == null || provider.isEmpty()) {
            verify(key);
        } else {
            verifyOriginal(key, Signature.getInstance(getSigAlgName(), provider));
        }
    }

    @Override
    public void verify(PublicKey key, @Nullable Provider provider)
            throws NoSuchAlgorithmException, InvalidKeyException, SignatureException {
        if (provider == null) {
            verify(key);
        } else {
            verifyOriginal(key, Signature.getInstance(getSigAlgName(), provider));
        }
    }

    private void verifyOriginal(PublicKey key, Signature verifier) throws InvalidKeyException, SignatureException {
        verifier.initVerify(key);
        if (getSigAlgName().equals(RSA_PSS)) {
            setPssParameters(verifier);
        }
        verifier.update(original.signedPart().encoded());
        if (!verifier.verify(getSignature())) {
            throw new SignatureException("the certificate's signature does not match the key");
        }
    }

    private void setPssParameters(Signature verifier) throws SignatureException {
        byte[] encoded = getSigAlgParams();
        if (encoded == null) {
            throw new SignatureException("the certificate has no RSASSA-PSS parameters");
        }
        try {
            AlgorithmParameters parameters = AlgorithmParameters.getInstance(RSA_PSS);
            parameters.init(encoded);
            verifier.setParameter(parameters.getParameterSpec(PSSParameterSpec.class));
        } catch (GeneralSecurityException | IOException e) {
            throw new SignatureException("the certificate's RSASSA-PSS parameters are invalid", e);
        }
    }

    @Override
    @SuppressWarnings("deprecation")
    public Principal getIssuerDN() {
        return getIssuerX500Principal();
    }

    @Override
    @SuppressWarnings("deprecation")
    public Principal getSubjectDN() {
        return getSubjectX500Principal();
    }

    @Override
    public byte[] getEncoded() throws CertificateEncodingException {
        return renamed.getEncoded();
    }

    @Override
    public byte[] getTBSCertificate() throws CertificateEncodingException {
        return renamed.getTBSCertificate();
    }

    @Override
    public X500Principal getIssuerX500Principal() {
        return renamed.getIssuerX500Principal();
    }

    @Override
    public X500Principal getSubjectX500Principal() {
        return renamed.getSubjectX500Principal();
    }

    @Override
    public PublicKey getPublicKey() {
        return renamed.getPublicKey();
    }

    @Override
    public int getVersion() {
        return renamed.getVersion();
    }

    @Override
    public BigInteger getSerialNumber() {
        return renamed.getSerialNumber();
    }

    @Override
    public Date getNotBefore() {
        return renamed.getNotBefore();
    }

    @Override
    public Date getNotAfter() {
        return renamed.getNotAfter();
    }

    @Override
    public void checkValidity() throws CertificateExpiredException, CertificateNotYetValidException {
        renamed.checkValidity();
    }

    @Override
    public void checkValidity(Date date) throws CertificateExpiredException, CertificateNotYetValidException {
        renamed.checkValidity(date);
    }

    @Override
    public byte[] getSignature() {
        return renamed.getSignature();
    }

    @Override
    public String getSigAlgName() {
        return renamed.getSigAlgName();
    }

    @Override
    public String getSigAlgOID() {
        return renamed.getSigAlgOID();
    }

    @Override
    public byte[] getSigAlgParams() {
        return renamed.getSigAlgParams();
    }

    @Override
    public boolean[] getIssuerUniqueID() {
        return renamed.getIssuerUniqueID();
    }

    @Override
    public boolean[] getSubjectUniqueID() {
        return renamed.getSubjectUniqueID();
    }

    @Override
    public boolean[] getKeyUsage() {
        return renamed.getKeyUsage();
    }

    @Override
    public int getBasicConstraints() {
        return renamed.getBasicConstraints();
    }

    @Override
    public boolean hasUnsupportedCriticalExtension() {
        return renamed.hasUnsupportedCriticalExtension();
    }

    @Override
    public Set<String> getCriticalExtensionOIDs() {
        return renamed.getCriticalExtensionOIDs();
    }

    @Override
    public Set<String> getNonCriticalExtensionOIDs() {
        return renamed.getNonCriticalExtensionOIDs();
    }

    @Override
    public byte[] getExtensionValue(String oid) {
        return renamed.getExtensionValue(oid);
    }

    @Override
    public String toString() {
        return renamed.toString();
    }
}

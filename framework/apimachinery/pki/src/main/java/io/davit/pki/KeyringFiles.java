package io.davit.pki;

import io.davit.model.internal.PrivateDirectories;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Stores a keyring as files: {@code ca}, {@code apiserver} and {@code admin}, each with a {@code .crt} and a {@code
 * .key}.
 *
 * <p>A new directory is created atomically by a rename, and each later change replaces one file, so a crash always
 * leaves a usable directory.
 */
final class KeyringFiles {

    static final String CA_COMMON_NAME = "davit-ca";

    static final String CA_CERT_NAME = "ca";
    static final String SERVING_CERT_NAME = "apiserver";
    static final String ADMIN_CERT_NAME = "admin";

    /** The file name that kubeadm uses. */
    static final String FRONT_PROXY_CA_NAME = "front-proxy-ca";

    private static final Logger LOG = System.getLogger(KeyringFiles.class.getName());

    private final Path directory;
    private final Clock clock;

    /** Certificates that were found to be not yet valid. */
    private final List<String> notYetValidCertificates = new ArrayList<>();

    /** The modification times of the loaded certificates. */
    private volatile List<FileTime> modifiedTimes = List.of();

    KeyringFiles(Path directory, Clock clock) {
        this.directory = directory;
        this.clock = clock;
    }

    Keyring.CertificateSet open(HostNames hosts) {
        Keyring.CertificateSet opened = loadOrCreate(hosts);
        try {
            PrivateDirectories.restrict(directory);
        } catch (IOException e) {
            throw new PkiException("cannot make " + directory + " private: " + PrivateFiles.describe(e), e);
        }
        modifiedTimes = readModifiedTimes();
        return opened;
    }

    /** Returns whether the certificates were modified externally. */
    boolean isModified() {
        return !modifiedTimes.equals(readModifiedTimes());
    }

    private List<FileTime> readModifiedTimes() {
        List<FileTime> times = new ArrayList<>();
        for (String name : List.of(CA_CERT_NAME, SERVING_CERT_NAME, ADMIN_CERT_NAME)) {
            try {
                times.add(Files.getLastModifiedTime(file(name, ".crt")));
            } catch (IOException unreadable) {
                return modifiedTimes;
            }
        }
        return times;
    }

    /** Reissues a certificate, including the CA's, for the same key and subject. */
    Credential renewAndSave(String name) {
        Credential renewed = renewCertificate(name);
        write(file(name, ".crt"), renewed.certificatePem());
        return renewed;
    }

    private Credential renewCertificate(String name) {
        CertificateAuthority ca = readCa(CA_CERT_NAME);
        Credential credential = readCertAndKey(name);
        return switch (name) {
            case CA_CERT_NAME, FRONT_PROXY_CA_NAME ->
                readCa(name).renew(clock.instant()).credential();
            case SERVING_CERT_NAME ->
                ca.issueApiServerCertificate(
                        credential.keyPair(), HostNames.of(credential.certificate()), clock.instant());
            case ADMIN_CERT_NAME -> ca.issueAdminCertificate(credential.keyPair(), clock.instant());
            default -> new EtcdCertificates(this, clock).renewCertificate(name);
        };
    }

    private Keyring.CertificateSet loadOrCreate(HostNames hosts) {
        if (Files.exists(file(CA_CERT_NAME, ".crt")) || Files.exists(file(CA_CERT_NAME, ".key"))) {
            return load(hosts);
        }
        if (Files.exists(file(SERVING_CERT_NAME, ".crt")) || Files.exists(file(ADMIN_CERT_NAME, ".crt"))) {
            throw invalidFileError(file(CA_CERT_NAME, ".crt"), "is missing, but other certificates exist");
        }
        return create(hosts);
    }

    private Keyring.CertificateSet create(HostNames hosts) {
        Keyring.CertificateSet keyring;
        Path prepared = directory.resolveSibling(directory.getFileName() + ".new");
        try {
            Path parent = directory.toAbsolutePath().getParent();
            if (parent != null) {
                Files.createDirectories(parent);
            }
            if (PrivateFiles.hasEntries(directory)) {
                throw invalidFileError(directory, "contains files that Davit did not create");
            }
            PrivateFiles.createDirectory(prepared);
            KeyringFiles files = new KeyringFiles(prepared, clock);
            CertificateAuthority ca = CertificateAuthority.create(CA_COMMON_NAME, clock.instant());
            files.writeCertAndKey(CA_CERT_NAME, ca.credential());
            Credential serving =
                    ca.issueApiServerCertificate(CertificateAuthority.newKeyPair(), hosts, clock.instant());
            files.writeCertAndKey(SERVING_CERT_NAME, serving);
            Files.move(prepared, directory, StandardCopyOption.ATOMIC_MOVE);
            PrivateFiles.syncDirectory(directory.toAbsolutePath().getParent());
            keyring = new Keyring.CertificateSet(ca, serving, () -> issueAdminCredential(ca));
        } catch (IOException e) {
            throw new PkiException("cannot write certificates to " + directory + ": " + PrivateFiles.describe(e), e);
        }
        return keyring;
    }

    private Credential issueAdminCredential(CertificateAuthority ca) {
        Credential created = reissue(
                ADMIN_CERT_NAME,
                CertificateAuthority.newRsaKeyPair(),
                keys -> ca.issueAdminCertificate(keys, clock.instant()));
        modifiedTimes = readModifiedTimes();
        return created;
    }

    private Keyring.CertificateSet load(HostNames hosts) {
        CertificateAuthority ca = loadCa(CA_CERT_NAME);
        X509Certificate issuer = ca.credential().certificate();
        Credential serving = loadOrIssue(
                SERVING_CERT_NAME,
                issuer,
                CertificateAuthority::newKeyPair,
                credential -> HostNames.of(credential.certificate()).containsAll(hosts),
                keys -> ca.issueApiServerCertificate(keys, hosts, clock.instant()));
        Credential administrator = loadAdminCredential(ca);
        warnAboutClockSkew();
        return new Keyring.CertificateSet(ca, serving, () -> administrator);
    }

    /** Replaces a non-RSA key, which some client libraries cannot read. The old certificate stays valid. */
    private Credential loadAdminCredential(CertificateAuthority ca) {
        Function<KeyPair, Credential> issue = keys -> ca.issueAdminCertificate(keys, clock.instant());
        Credential credential = loadOrIssue(
                ADMIN_CERT_NAME,
                ca.credential().certificate(),
                CertificateAuthority::newRsaKeyPair,
                any -> true,
                issue);
        return credential.key().getAlgorithm().equals("RSA")
                ? credential
                : reissue(ADMIN_CERT_NAME, CertificateAuthority.newRsaKeyPair(), issue);
    }

    /** Created if it is missing, as in directories from earlier releases. */
    CertificateAuthority loadOrCreateFrontProxyCa() {
        if (hasCertAndKey(FRONT_PROXY_CA_NAME)) {
            return loadCa(FRONT_PROXY_CA_NAME);
        }
        CertificateAuthority created = CertificateAuthority.create(FrontProxy.CA_COMMON_NAME, clock.instant());
        delete(file(FRONT_PROXY_CA_NAME, ".crt"));
        writeCertAndKey(FRONT_PROXY_CA_NAME, created.credential());
        return created;
    }

    CertificateAuthority readCa(String name) {
        CertificateAuthority ca = new CertificateAuthority(readCertAndKey(name));
        if (ca.credential().certificate().getBasicConstraints() < 0) {
            throw invalidFileError(file(name, ".crt"), "is not a CA certificate");
        }
        return ca;
    }

    private CertificateAuthority loadCa(String name) {
        CertificateAuthority ca = readCa(name);
        X509Certificate certificate = ca.credential().certificate();
        Validity validity = Validity.ofCa(certificate, clock);
        if (validity.needsRenewal()) {
            recordIfNotYetValid(name, certificate, validity);
            CertificateAuthority renewed = ca.renew(clock.instant());
            write(file(name, ".crt"), renewed.credential().certificatePem());
            return renewed;
        }
        return ca;
    }

    private Credential loadOrIssue(
            String name,
            X509Certificate issuer,
            Supplier<KeyPair> newKeys,
            Predicate<Credential> reusable,
            Function<KeyPair, Credential> issue) {
        if (!hasCertAndKey(name)) {
            // Only this pair is missing, so it is safe to reissue.
            return reissue(name, newKeys.get(), issue);
        }
        Credential credential = readCertAndKey(name);
        try {
            credential.certificate().verify(issuer.getPublicKey());
        } catch (GeneralSecurityException e) {
            throw invalidFileError(file(name, ".crt"), "was not signed by " + file(CA_CERT_NAME, ".crt"));
        }
        Validity validity = Validity.of(credential.certificate(), clock);
        if (reusable.test(credential) && !validity.needsRenewal()) {
            return credential;
        }
        recordIfNotYetValid(name, credential.certificate(), validity);
        Credential renewed = issue.apply(credential.keyPair());
        write(file(name, ".crt"), renewed.certificatePem());
        return renewed;
    }

    /** The certificate is deleted first and written last, so that a crash never leaves a mismatched pair. */
    private Credential reissue(String name, KeyPair keys, Function<KeyPair, Credential> issue) {
        delete(file(name, ".crt"));
        Credential created = issue.apply(keys);
        writeCertAndKey(name, created);
        return created;
    }

    private void recordIfNotYetValid(String name, X509Certificate certificate, Validity validity) {
        if (validity == Validity.NOT_YET_VALID) {
            notYetValidCertificates.add(
                    name + ".crt (" + certificate.getNotBefore().toInstant() + ")");
        }
    }

    /**
     * Warns about certificates that were not yet valid, because clients with a copy are rejected without explanation.
     */
    private void warnAboutClockSkew() {
        if (!notYetValidCertificates.isEmpty()) {
            LOG.log(
                    Level.WARNING,
                    "certificates in " + directory + " are not valid yet: " + String.join(", ", notYetValidCertificates)
                            + ". The clock was ahead when they were issued, or it is behind now. Reissuing them; replace any earlier copies of the kubeconfig");
            notYetValidCertificates.clear();
        }
    }

    Credential readCertAndKey(String name) {
        Path certificateFile = file(name, ".crt");
        Path keyFile = file(name, ".key");
        List<X509Certificate> chain = read(certificateFile, Pem::certificates);
        PrivateKey key = read(keyFile, Pem::decodePrivateKey);
        if (!new Credential(key, chain).keyMatchesCertificate()) {
            throw invalidFileError(keyFile, "does not match " + certificateFile);
        }
        return new Credential(key, chain);
    }

    void writeCertAndKey(String name, Credential credential) {
        write(file(name, ".key"), credential.keyPem());
        write(file(name, ".crt"), credential.certificatePem());
    }

    private <T> T read(Path file, Parser<T> parser) {
        if (!Files.exists(file)) {
            throw invalidFileError(file, "is missing");
        }
        try {
            return parser.parse(Files.readAllBytes(file));
        } catch (IOException e) {
            throw new PkiException("cannot read " + file + ": " + PrivateFiles.describe(e), e);
        } catch (GeneralSecurityException e) {
            throw invalidFileError(file, "is damaged");
        }
    }

    private static void write(Path file, String text) {
        try {
            PrivateFiles.replace(file, text);
        } catch (IOException e) {
            throw new PkiException("cannot write " + file + ": " + PrivateFiles.describe(e), e);
        }
    }

    private static void delete(Path file) {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            throw new PkiException("cannot replace " + file + ": " + PrivateFiles.describe(e), e);
        }
    }

    boolean hasCertAndKey(String name) {
        return Files.exists(file(name, ".crt")) && Files.exists(file(name, ".key"));
    }

    Path file(String name, String extension) {
        return directory.resolve(name + extension);
    }

    private PkiException invalidFileError(Path file, String description) {
        return new PkiException(
                file + " " + description + ": restore it, or delete " + directory + " to regenerate all certificates");
    }

    private interface Parser<T> {
        T parse(byte[] bytes) throws GeneralSecurityException;
    }
}

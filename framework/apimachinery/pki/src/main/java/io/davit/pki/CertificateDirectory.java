package io.davit.pki;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.List;
import java.util.stream.Stream;

/** Administers the certificates in a {@link Keyring}'s directory, which a server may be using concurrently. */
public final class CertificateDirectory {

    /** All possible certificate names, which are the file names without extension. */
    public static final List<String> NAMES = Stream.of(
                    List.of(
                            KeyringFiles.CA_CERT_NAME,
                            KeyringFiles.SERVING_CERT_NAME,
                            KeyringFiles.ADMIN_CERT_NAME,
                            KeyringFiles.FRONT_PROXY_CA_NAME),
                    EtcdCertificates.CERT_NAMES)
            .flatMap(List::stream)
            .toList();

    private final Path directory;
    private final KeyringFiles keyringFiles;
    private final Clock clock;

    private CertificateDirectory(Path directory, KeyringFiles keyringFiles, Clock clock) {
        this.directory = directory;
        this.keyringFiles = keyringFiles;
        this.clock = clock;
    }

    /** @throws PkiException when there are no certificates */
    public static CertificateDirectory open(Path directory, Clock clock) {
        KeyringFiles files = new KeyringFiles(directory, clock);
        if (!Files.isReadable(files.file(KeyringFiles.CA_CERT_NAME, ".key"))) {
            throw new PkiException(
                    Files.exists(files.file(KeyringFiles.CA_CERT_NAME, ".key"))
                            ? "permission denied on " + files.file(KeyringFiles.CA_CERT_NAME, ".key")
                            : "there are no certificates in " + directory
                                    + ": ./davit up generates them; specify its data directory with --data");
        }
        return new CertificateDirectory(directory, files, clock);
    }

    /** Returns the names of the existing certificates. */
    public List<String> names() {
        return NAMES.stream().filter(keyringFiles::hasCertAndKey).toList();
    }

    /** Returns the certificate for one of the {@link #names}. */
    public X509Certificate certificate(String name) {
        return keyringFiles.readCertAndKey(name).certificate();
    }

    /** Reissues a certificate for the same key. Previously issued certificates stay valid. */
    public X509Certificate renew(String name) {
        return keyringFiles.renewAndSave(name).certificate();
    }

    /**
     * Creates a CA for etcd and certificates for its servers, peers and clients. Existing certificates are renewed.
     *
     * @param hosts the hosts of the servers
     */
    public void makeForEtcd(HostNames hosts) {
        new EtcdCertificates(keyringFiles, clock).issueAll(hosts);
    }

    /** Rotates the service account signing key. Existing tokens stay valid. */
    public void renewAccountKey() {
        AccountKeys.inDirectory(directory).rotate();
    }

    /** Issues a client certificate with a new key. It is valid for a year and cannot be revoked. */
    public Credential issue(String user, List<String> groups) {
        return keyringFiles
                .readCa(KeyringFiles.CA_CERT_NAME)
                .issueClientCertificate(CertificateAuthority.newRsaKeyPair(), user, groups, clock.instant());
    }
}

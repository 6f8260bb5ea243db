package io.davit.pki;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.List;
import java.util.stream.Stream;

/** What a {@link Keyring} keeps in its directory, for whoever administers it. A server may be using it meanwhile. */
public final class CertificateDirectory {

    /** All names that there can be: those of the files without an ending. */
    public static final List<String> NAMES = Stream.of(
                    List.of(
                            KeyringFiles.AUTHORITY,
                            KeyringFiles.SERVING,
                            KeyringFiles.ADMINISTRATOR,
                            KeyringFiles.FRONT_PROXY),
                    EtcdCertificates.NAMES)
            .flatMap(List::stream)
            .toList();

    private final Path directory;
    private final KeyringFiles files;
    private final Clock clock;

    private CertificateDirectory(Path directory, KeyringFiles files, Clock clock) {
        this.directory = directory;
        this.files = files;
        this.clock = clock;
    }

    /** @throws PkiException when there are no certificates */
    public static CertificateDirectory open(Path directory, Clock clock) {
        KeyringFiles files = new KeyringFiles(directory, clock);
        if (!Files.isReadable(files.file(KeyringFiles.AUTHORITY, ".key"))) {
            throw new PkiException(
                    Files.exists(files.file(KeyringFiles.AUTHORITY, ".key"))
                            ? "permission denied on " + files.file(KeyringFiles.AUTHORITY, ".key")
                            : "there are no certificates in " + directory
                                    + ": ./davit up generates them; specify its data directory with --data");
        }
        return new CertificateDirectory(directory, files, clock);
    }

    /** The names of the certificates that are there. */
    public List<String> names() {
        return NAMES.stream().filter(files::has).toList();
    }

    /** The certificate of one of the {@link #names}. */
    public X509Certificate certificate(String name) {
        return files.readPair(name).certificate();
    }

    /** Makes a new certificate for the same key. Those that the authority has signed before stay valid. */
    public X509Certificate renew(String name) {
        return files.renew(name).certificate();
    }

    /**
     * Makes an authority for etcd, and certificates for its servers, peers and clients. Those that are there already are renewed.
     *
     * @param hosts at which the servers are reached
     */
    public void makeForEtcd(HostNames hosts) {
        new EtcdCertificates(files, clock).make(hosts);
    }

    /** Lets a new key sign the tokens of service accounts. Tokens that older ones have signed stay valid. */
    public void renewAccountKey() {
        AccountKeys.in(directory).renew();
    }

    /** A client certificate with a new key, valid for a year. Nobody can take it back. */
    public Credential issue(String user, List<String> groups) {
        return files.readAuthority(KeyringFiles.AUTHORITY)
                .client(Authority.newRsaKeyPair(), user, groups, clock.instant());
    }
}

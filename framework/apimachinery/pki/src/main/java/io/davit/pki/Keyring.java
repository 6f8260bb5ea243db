package io.davit.pki;

import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The certificates of one installation: the CA, the API server's serving certificate, and the administrator's client
 * certificate.
 *
 * <p>They change when they are {@linkplain #renew() renewed}, so long-lived users must fetch them again or {@linkplain
 * #whenRenewed register a listener}.
 */
public final class Keyring {

    /** The administrator's user name. */
    public static final String ADMINISTRATOR = "kubernetes-admin";

    /** The superuser group. */
    public static final String ADMINISTRATORS = "system:masters";

    private final Clock clock;
    private final AccountKeys accountKeys;
    private final FrontProxy frontProxy;
    private final Function<HostNames, CertificateSet> certificateLoader;
    private final @Nullable KeyringFiles keyringFiles;
    private final List<Runnable> renewalListeners = new CopyOnWriteArrayList<>();
    private volatile CertificateSet currentCertificates;
    private HostNames additionalHostNames = HostNames.of(List.of());

    /**
     * Creates a keyring from externally issued certificates. Without the CA key, they are never renewed and no others
     * can be issued.
     *
     * @param ca the CA for the serving certificate and for client certificates
     * @param serving the serving certificate, whose chain need not include the CA
     * @param administrator the client certificate of a member of {@code system:masters}
     */
    public Keyring(X509Certificate ca, Credential serving, Credential administrator) {
        this(Clock.systemUTC(), new CertificateSet(ca, null, serving, () -> administrator));
    }

    private Keyring(Clock clock, CertificateSet certificates) {
        this(clock, AccountKeys.inMemory(), createInMemoryFrontProxy(clock), certificates, added -> certificates, null);
    }

    private Keyring(
            Clock clock,
            AccountKeys accountKeys,
            FrontProxy frontProxy,
            CertificateSet currentCertificates,
            Function<HostNames, CertificateSet> certificateLoader,
            @Nullable KeyringFiles keyringFiles) {
        this.clock = clock;
        this.accountKeys = accountKeys;
        this.frontProxy = frontProxy;
        this.currentCertificates = currentCertificates;
        this.certificateLoader = certificateLoader;
        this.keyringFiles = keyringFiles;
    }

    /**
     * Opens the keyring stored as PEM files in a directory, creating it on first use.
     *
     * <p>Certificates that are about to expire are renewed with the same keys, so old kubeconfigs work until their own
     * certificate expires. Certificates that are not yet valid, because the clock was ahead when they were issued, are
     * renewed too. A serving certificate that lacks one of the hosts is reissued.
     *
     * @throws PkiException if files are missing, corrupt or mismatched, or cannot be written
     */
    public static Keyring in(Path directory, HostNames hosts, Clock clock) {
        Keyring keyring = open(directory, hosts, clock);
        keyring.administrator();
        return keyring;
    }

    /**
     * Opens the keyring like {@code in}, but faster: a new administrator certificate is issued only {@linkplain
     * #administrator on first use}.
     */
    public static Keyring open(Path directory, HostNames hosts, Clock clock) {
        KeyringFiles files = new KeyringFiles(directory, clock);
        return new Keyring(
                clock,
                AccountKeys.inDirectory(directory),
                new FrontProxy(files::loadOrCreateFrontProxyCa, clock),
                files.open(hosts),
                added -> files.open(hosts.and(added)),
                files);
    }

    /** Creates a keyring that is not persisted. */
    public static Keyring inMemory(HostNames hosts, Clock clock) {
        return inMemory(
                CertificateAuthority.create(KeyringFiles.CA_COMMON_NAME, clock.instant()),
                createInMemoryFrontProxy(clock),
                AccountKeys.inMemory(),
                hosts,
                clock);
    }

    static Keyring inMemory(
            CertificateAuthority ca, FrontProxy frontProxy, AccountKeys accountKeys, HostNames hosts, Clock clock) {
        InMemoryKeyring inMemoryKeyring = new InMemoryKeyring(ca, clock);
        return new Keyring(
                clock,
                accountKeys,
                frontProxy,
                inMemoryKeyring.issueCertificates(hosts),
                added -> inMemoryKeyring.issueCertificates(hosts.and(added)),
                null);
    }

    private static FrontProxy createInMemoryFrontProxy(Clock clock) {
        return new FrontProxy(() -> CertificateAuthority.create(FrontProxy.CA_COMMON_NAME, clock.instant()), clock);
    }

    /** Returns the CA for the serving certificate and for client certificates. */
    public X509Certificate authority() {
        return currentCertificates.ca();
    }

    /** Returns the serving certificate, whose chain does not include the CA. */
    public Credential serving() {
        return currentCertificates.serving();
    }

    /** Returns the serving certificate with the CA in its chain, for clients that pin the CA's hash. */
    public Credential servingWithAuthority() {
        return currentCertificates.servingWithChain;
    }

    /**
     * Returns a client certificate in the group {@code system:masters}. A new one is generated on first use, which
     * takes a moment.
     */
    public Credential administrator() {
        return currentCertificates.administrator();
    }

    /**
     * Issues a client certificate that is not persisted. It has the usual lifetime, so request a new one after each
     * renewal.
     */
    public Credential client(String user, List<String> groups) {
        return currentCertificates
                .issuer()
                .issueClientCertificate(CertificateAuthority.newKeyPair(), user, groups, clock.instant());
    }

    CertificateAuthority issuer() {
        return currentCertificates.issuer();
    }

    /** Returns the signer for certificate signing requests. */
    public Signer signer() {
        return new Signer(() -> currentCertificates.issuer());
    }

    /** Returns the keys for service account tokens. */
    public AccountKeys accountKeys() {
        return accountKeys;
    }

    /** Returns the front proxy certificates for extension API servers. */
    public FrontProxy frontProxy() {
        return frontProxy;
    }

    /**
     * Renews certificates that are about to expire or not yet valid, and reloads those that were renewed externally. It
     * is cheap if there is nothing to do, so call it often: a clock correction can also make it necessary.
     *
     * @return whether anything changed
     * @throws PkiException if files cannot be read or written, in which case nothing has changed
     */
    public synchronized boolean renew() {
        if (!currentCertificates.needsRenewal(clock) && (keyringFiles == null || !keyringFiles.isModified())) {
            return false;
        }
        reissue();
        return true;
    }

    /** Adds hosts to the serving certificate, which is reissued if it lacks one. An externally issued certificate stays as it is. */
    public synchronized void addHosts(HostNames hosts) {
        additionalHostNames = additionalHostNames.and(hosts);
        if (!HostNames.of(serving().certificate()).containsAll(hosts)) {
            if (keyringFiles != null) {
                administrator(); // another thread may still be writing its files
            }
            reissue();
        }
    }

    private void reissue() {
        currentCertificates = certificateLoader.apply(additionalHostNames);
        renewalListeners.forEach(Runnable::run);
    }

    /** Registers a listener that is called after each renewal. */
    public void whenRenewed(Runnable listener) {
        this.renewalListeners.add(listener);
    }

    /** A consistent set of certificates. */
    static final class CertificateSet {

        private final X509Certificate ca;
        private final @Nullable CertificateAuthority issuer;
        private final Credential serving;
        private final Credential servingWithChain;
        private final Supplier<Credential> adminCredentialIssuer;
        private @Nullable Credential administrator;

        CertificateSet(CertificateAuthority issuer, Credential serving, Supplier<Credential> issueAdministrator) {
            this(issuer.credential().certificate(), issuer, serving, issueAdministrator);
        }

        private CertificateSet(
                X509Certificate ca,
                @Nullable CertificateAuthority issuer,
                Credential serving,
                Supplier<Credential> adminCredentialIssuer) {
            this.ca = ca;
            this.issuer = issuer;
            this.serving = serving;
            this.servingWithChain = new Credential(
                    serving.key(),
                    Stream.concat(serving.chain().stream(), Stream.of(ca())).toList());
            this.adminCredentialIssuer = adminCredentialIssuer;
        }

        X509Certificate ca() {
            return ca;
        }

        private CertificateAuthority issuer() {
            if (issuer == null) {
                throw new PkiException("cannot issue a certificate: this keyring does not have the CA key");
            }
            return issuer;
        }

        Credential serving() {
            return serving;
        }

        synchronized Credential administrator() {
            if (administrator == null) {
                administrator = adminCredentialIssuer.get();
            }
            return administrator;
        }

        private synchronized boolean needsRenewal(Clock clock) {
            if (issuer == null) {
                return false;
            }
            return Validity.ofCa(ca(), clock).needsRenewal()
                    || Validity.of(serving.certificate(), clock).needsRenewal()
                    || (administrator != null
                            && Validity.of(administrator.certificate(), clock).needsRenewal());
        }
    }
}

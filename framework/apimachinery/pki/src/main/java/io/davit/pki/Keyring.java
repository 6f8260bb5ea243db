package io.davit.pki;

import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The certificates of one installation: the authority, what the API server shows, and what its administrator shows.
 *
 * <p>They change when they are {@linkplain #renew() renewed}, so whoever keeps one for long asks for it again, or asks to be {@linkplain
 * #whenRenewed told}.
 */
public final class Keyring {

    /** The administrator's user name. */
    public static final String ADMINISTRATOR = "kubernetes-admin";

    /** The group that may do everything. */
    public static final String ADMINISTRATORS = "system:masters";

    private final Clock clock;
    private final AccountKeys accountKeys;
    private final FrontProxy frontProxy;
    private final Supplier<Held> again;
    private final BooleanSupplier changed;
    private final List<Runnable> told = new CopyOnWriteArrayList<>();
    private volatile Held held;

    /**
     * Of certificates that somebody else has issued. Without the authority's key they are never renewed, and no others can be issued.
     *
     * @param authority the certificate to trust, for clients and for client certificates
     * @param serving what the API server shows; its chain is complete without the authority
     * @param administrator the client certificate of a member of {@code system:masters}
     */
    public Keyring(X509Certificate authority, Credential serving, Credential administrator) {
        Clock clock = Clock.systemUTC();
        Held given = new Held(authority, null, serving, () -> administrator);
        this(clock, AccountKeys.inMemory(), frontProxyInMemory(clock), given, () -> given, () -> false);
    }

    private Keyring(
            Clock clock,
            AccountKeys accountKeys,
            FrontProxy frontProxy,
            Held held,
            Supplier<Held> again,
            BooleanSupplier changed) {
        this.clock = clock;
        this.accountKeys = accountKeys;
        this.frontProxy = frontProxy;
        this.held = held;
        this.again = again;
        this.changed = changed;
    }

    /**
     * The keyring kept in a directory as PEM files, made at the first start and used again ever after.
     *
     * <p>Certificates near their end are renewed with the same keys, so old kubeconfigs go on working until their own
     * certificate ends. So are those that are valid only later, because the clock was ahead when they were made. A serving certificate that lacks
     * one of the hosts is made anew.
     *
     * @throws PkiException when files are missing, damaged, do not belong together, or cannot be written
     */
    public static Keyring in(Path directory, HostNames hosts, Clock clock) {
        Keyring keyring = open(directory, hosts, clock);
        keyring.administrator();
        return keyring;
    }

    /** The same keyring, sooner: what a new directory lacks for the administrator is made when it is {@linkplain #administrator first asked for}. */
    public static Keyring open(Path directory, HostNames hosts, Clock clock) {
        KeyringFiles files = new KeyringFiles(directory, clock);
        return new Keyring(
                clock,
                AccountKeys.in(directory),
                new FrontProxy(files::frontProxy, clock),
                files.open(hosts),
                () -> files.open(hosts),
                files::changed);
    }

    /** A new keyring that is kept nowhere. */
    public static Keyring inMemory(HostNames hosts, Clock clock) {
        KeyringInMemory kept = new KeyringInMemory(hosts, clock);
        return new Keyring(
                clock, AccountKeys.inMemory(), frontProxyInMemory(clock), kept.issue(), kept::issue, () -> false);
    }

    private static FrontProxy frontProxyInMemory(Clock clock) {
        return new FrontProxy(() -> Authority.create(FrontProxy.AUTHORITY_NAME, clock.instant()), clock);
    }

    /** The certificate to trust, for clients and for client certificates. */
    public X509Certificate authority() {
        return held.authority();
    }

    /** What the API server shows; its chain is complete without the authority. */
    public Credential serving() {
        return held.serving();
    }

    /** The same with the authority in its chain, for those who know only its hash. */
    public Credential servingWithAuthority() {
        return held.shown;
    }

    /** The client certificate of a member of {@code system:masters}. A new one is made when it is first asked for, which takes a moment. */
    public Credential administrator() {
        return held.administrator();
    }

    /** A new client certificate, which is kept nowhere. It lasts as long as any, so whoever uses it asks for another one at each renewal. */
    public Credential client(String user, List<String> groups) {
        return held.issuer().client(Authority.newKeyPair(), user, groups, clock.instant());
    }

    /** The authority's signature, for certificates that others ask for. */
    public Signer signer() {
        return new Signer(() -> held.issuer());
    }

    /** The keys of service account tokens. */
    public AccountKeys accountKeys() {
        return accountKeys;
    }

    /** With what the API server speaks to extension API servers. */
    public FrontProxy frontProxy() {
        return frontProxy;
    }

    /**
     * Renews what is near its end, or not valid yet, as at an opening, and takes over what somebody else has renewed in the directory. It costs
     * little when there is nothing to do, so it can be asked often: also a clock that is set right while the certificates are in use can make
     * it necessary.
     *
     * @return whether anything is new
     * @throws PkiException when files cannot be read or written; then everything is as before
     */
    public synchronized boolean renew() {
        if (!held.isDue(clock) && !changed.getAsBoolean()) {
            return false;
        }
        held = again.get();
        told.forEach(Runnable::run);
        return true;
    }

    /** Calls this after each renewal. */
    public void whenRenewed(Runnable told) {
        this.told.add(told);
    }

    /** Certificates that belong together. */
    static final class Held {

        private final X509Certificate authority;
        private final @Nullable Authority issuer;
        private final Credential serving;
        private final Credential shown;
        private final Supplier<Credential> issueAdministrator;
        private @Nullable Credential administrator;

        Held(Authority issuer, Credential serving, Supplier<Credential> issueAdministrator) {
            this(issuer.credential().certificate(), issuer, serving, issueAdministrator);
        }

        private Held(
                X509Certificate authority,
                @Nullable Authority issuer,
                Credential serving,
                Supplier<Credential> issueAdministrator) {
            this.authority = authority;
            this.issuer = issuer;
            this.serving = serving;
            this.shown = new Credential(
                    serving.key(),
                    Stream.concat(serving.chain().stream(), Stream.of(authority()))
                            .toList());
            this.issueAdministrator = issueAdministrator;
        }

        X509Certificate authority() {
            return authority;
        }

        private Authority issuer() {
            if (issuer == null) {
                throw new PkiException(
                        "cannot issue a certificate: this keyring does not have the CA key");
            }
            return issuer;
        }

        Credential serving() {
            return serving;
        }

        synchronized Credential administrator() {
            if (administrator == null) {
                administrator = issueAdministrator.get();
            }
            return administrator;
        }

        private synchronized boolean isDue(Clock clock) {
            if (issuer == null) {
                return false;
            }
            return Validity.ofAuthority(authority(), clock).isDue()
                    || Validity.of(serving.certificate(), clock).isDue()
                    || (administrator != null
                            && Validity.of(administrator.certificate(), clock).isDue());
        }
    }
}

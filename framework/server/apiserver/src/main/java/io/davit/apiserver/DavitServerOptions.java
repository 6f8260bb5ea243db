package io.davit.apiserver;

import io.davit.apiserver.admission.AdmissionSettings;
import io.davit.apiserver.aggregation.TrustedProxies;
import io.davit.apiserver.audit.AuditOptions;
import io.davit.apiserver.authorization.Authorization;
import io.davit.apiserver.images.ImageReviews;
import io.davit.apiserver.security.Authenticator;
import io.davit.apiserver.security.Frontend;
import io.davit.apiserver.security.StaticToken;
import io.davit.apiserver.tracing.TracingSettings;
import io.davit.pki.Credential;
import io.davit.pki.Keyring;
import io.davit.rbac.Authorizer;
import io.davit.registry.admission.image.ImagePolicy;
import io.davit.registry.events.EventExpiry;
import io.davit.registry.extension.AdmissionStep;
import io.davit.registry.extension.Extensions;
import io.davit.storage.Store;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** What an API layer is started with. It never changes: each {@code with…} method returns a copy. */
public final class DavitServerOptions implements Cloneable {

    private final Store store;
    private final Keyring keyring;
    private Clock clock;
    private String address;
    private String advertised = "";
    private int port;
    private List<StaticToken> tokens;
    private List<Authenticator> authenticators = List.of();
    private Predicate<String> anonymousPaths = path -> true;
    private @Nullable Frontend frontend;
    private boolean bootstrapTokens;
    private @Nullable Credential serving;
    private List<X509Certificate> clientAuthorities = List.of();
    private @Nullable TrustedProxies proxies;
    private Duration eventTtl = EventExpiry.DEFAULT;
    private boolean serviceAccounts;
    private boolean asOnEtcd;
    private @Nullable AuditOptions audit;
    private @Nullable TracingSettings tracing;
    private int seats = 600;
    private Duration requestTimeout = Duration.ofMinutes(1);
    private @Nullable Path encryption;
    private Authorization authorization = Authorization.USUAL;
    private UnaryOperator<Authorizer> authorizer = UnaryOperator.identity();
    private List<AdmissionStep> admissionSteps = List.of();
    private ImagePolicy images = ImagePolicy.MISSING;
    private AdmissionSettings admission = AdmissionSettings.NONE;
    private List<String> enabledPlugins = List.of();
    private List<String> disabledPlugins = List.of();

    /**
     * With Events that stay for an hour, and warnings of large objects.
     *
     * @param store where objects are kept; it stays the caller's to close
     * @param address the address to listen on
     * @param port 0 picks a free one
     * @param keyring the authority, and the certificate to serve with
     * @param tokens who may come with a bearer token
     */
    public DavitServerOptions(
            Store store, String address, int port, Keyring keyring, List<StaticToken> tokens, Clock clock) {
        this.store = store;
        this.address = address;
        this.port = port;
        this.keyring = keyring;
        this.tokens = List.copyOf(tokens);
        this.clock = clock;
    }

    /** On a free loopback port, without tokens. */
    public static DavitServerOptions of(Store store, Keyring keyring) {
        return new DavitServerOptions(store, "127.0.0.1", 0, keyring, List.of(), Clock.systemUTC());
    }

    public Store store() {
        return store;
    }

    public Keyring keyring() {
        return keyring;
    }

    public Clock clock() {
        return clock;
    }

    /** For tests that move the time: all that the server stamps, expires and compares follows it. */
    public DavitServerOptions withClock(Clock other) {
        return with(copy -> copy.clock = other);
    }

    public String address() {
        return address;
    }

    public DavitServerOptions withAddress(String other) {
        return with(copy -> copy.address = other);
    }

    /** The IP address at which other machines reach the server; empty when none does. */
    public String advertised() {
        return advertised;
    }

    /** It is in the endpoints of the Service {@code kubernetes}. The keyring's certificate has to name it, too. */
    public DavitServerOptions withAdvertised(String other) {
        return with(copy -> copy.advertised = other);
    }

    public int port() {
        return port;
    }

    public DavitServerOptions withPort(int other) {
        return with(copy -> copy.port = other);
    }

    public List<StaticToken> tokens() {
        return tokens;
    }

    public DavitServerOptions withTokens(List<StaticToken> others) {
        return with(copy -> copy.tokens = List.copyOf(others));
    }

    /** Other ways to find out who makes a request. */
    public List<Authenticator> authenticators() {
        return authenticators;
    }

    /** They are asked after the server's own, in this order, and closed with it if they can be. */
    public DavitServerOptions withAuthenticators(List<Authenticator> others) {
        return with(copy -> copy.authenticators = List.copyOf(others));
    }

    /** What clients without credentials may ask for, if RBAC allows it; the others are refused before it is asked. */
    public Predicate<String> anonymousPaths() {
        return anonymousPaths;
    }

    /** Asked with each such request: the answer may change while the server runs. */
    public DavitServerOptions withAnonymousPaths(Predicate<String> allowed) {
        return with(copy -> copy.anonymousPaths = allowed);
    }

    /** What sees requests before the API does; null for nothing. */
    public @Nullable Frontend frontend() {
        return frontend;
    }

    public DavitServerOptions withFrontend(Frontend other) {
        return with(copy -> copy.frontend = other);
    }

    /** Whether Secrets of the type {@code bootstrap.kubernetes.io/token} let in new nodes. */
    public boolean bootstrapTokens() {
        return bootstrapTokens;
    }

    public DavitServerOptions withBootstrapTokens() {
        return with(copy -> copy.bootstrapTokens = true);
    }

    /** Who may say for whom it asks; null for nobody. */
    public @Nullable TrustedProxies proxies() {
        return proxies;
    }

    public DavitServerOptions withProxies(TrustedProxies trusted) {
        return with(copy -> copy.proxies = trusted);
    }

    /** What the server shows to its clients. */
    public Credential serving() {
        return serving == null ? keyring.servingWithAuthority() : serving;
    }

    /** Shows this certificate instead of the keyring's. Nobody renews it, and the server's own kubeconfig does not trust it. */
    public DavitServerOptions withServing(Credential other) {
        return with(copy -> copy.serving = other);
    }

    /** Whose client certificates name a user, beside those of the keyring's authority. */
    public List<X509Certificate> clientAuthorities() {
        return clientAuthorities;
    }

    public DavitServerOptions withClientAuthorities(List<X509Certificate> others) {
        return with(copy -> copy.clientAuthorities = List.copyOf(others));
    }

    /** How long Events stay after their last write; zero keeps them for ever. */
    public Duration eventTtl() {
        return eventTtl;
    }

    public DavitServerOptions withEventTtl(Duration other) {
        if (other.isNegative()) {
            throw new IllegalArgumentException("Events cannot stay for " + other + ": give a time, or zero for ever");
        }
        return with(copy -> copy.eventTtl = other);
    }

    /** Whether pods need a service account, and get its token. */
    public boolean serviceAccounts() {
        return serviceAccounts;
    }

    /** For a server with controllers: one of them makes the account {@code default} in each namespace. */
    public DavitServerOptions withServiceAccounts() {
        return with(copy -> copy.serviceAccounts = true);
    }

    /** Whether objects over 1.5 MiB are refused, as by a cluster on etcd, rather than warned of. */
    public boolean asOnEtcd() {
        return asOnEtcd;
    }

    public DavitServerOptions withObjectsAsOnEtcd() {
        return with(copy -> copy.asOnEtcd = true);
    }

    /** What is written down of requests; null for nothing. */
    public @Nullable AuditOptions audit() {
        return audit;
    }

    public DavitServerOptions withAudit(@Nullable AuditOptions other) {
        return with(copy -> copy.audit = other);
    }

    /** Who is told what requests took; null for nobody. */
    public @Nullable TracingSettings tracing() {
        return tracing;
    }

    /** Needs the library {@code io.opentelemetry:opentelemetry-exporter-otlp}. */
    public DavitServerOptions withTracing(@Nullable TracingSettings other) {
        return with(copy -> copy.tracing = other);
    }

    /** How many requests are answered at a time. */
    public int seats() {
        return seats;
    }

    public DavitServerOptions withSeats(int other) {
        if (other < 1) {
            throw new IllegalArgumentException("a server with " + other + " seats answers nobody");
        }
        return with(copy -> copy.seats = other);
    }

    /** How long a request may take, unless it lasts as long as its client wants. */
    public Duration requestTimeout() {
        return requestTimeout;
    }

    public DavitServerOptions withRequestTimeout(Duration other) {
        if (!other.isPositive()) {
            throw new IllegalArgumentException("no request can be answered in " + other);
        }
        return with(copy -> copy.requestTimeout = other);
    }

    /** The file that says what is encrypted in the store, and how; null: nothing is. */
    public @Nullable Path encryption() {
        return encryption;
    }

    /** @param file an EncryptionConfiguration, as kube-apiserver takes it; it is followed when it changes */
    public DavitServerOptions withEncryption(Path file) {
        return with(copy -> copy.encryption = file);
    }

    /** Which authorizers are asked who may do what. */
    public Authorization authorization() {
        return authorization;
    }

    /** It is closed with the server. */
    public DavitServerOptions withAuthorization(Authorization other) {
        return with(copy -> copy.authorization = other);
    }

    /**
     * Asks another authorizer who may do what. Requests, admission, policies and reviews all ask it.
     *
     * <pre>{@code
     * options.withAuthorizer(rbac -> new OfficeHours(rbac, clock))
     * }</pre>
     *
     * @param other is given the one of {@link #authorization}, which usually decides by the stored roles and bindings, and returns the one to ask
     */
    public DavitServerOptions withAuthorizer(UnaryOperator<Authorizer> other) {
        return with(copy -> copy.authorizer = other);
    }

    /** Lets these steps change and refuse what is written, beside the built-in ones. */
    public DavitServerOptions withAdmissionSteps(List<AdmissionStep> steps) {
        return with(copy -> copy.admissionSteps = List.copyOf(steps));
    }

    /** Asks this one which images may run, where the plugin {@code ImagePolicyWebhook} is on. */
    public DavitServerOptions withImagePolicy(ImagePolicy policy) {
        return with(copy -> copy.images = policy);
    }

    AdmissionSettings admission() {
        return admission;
    }

    /** Sets up built-in admission plugins. What they say of images is followed, too. */
    public DavitServerOptions withAdmissionSettings(AdmissionSettings settings) {
        ImageReviews.Settings asked = settings.images();
        return with(copy -> {
            copy.admission = settings;
            copy.images = asked == null ? copy.images : new ImageReviews(asked, copy.clock);
        });
    }

    /** Turns built-in admission plugins on and off, by kube-apiserver's names. */
    public DavitServerOptions withAdmissionPlugins(List<String> enabled, List<String> disabled) {
        return with(copy -> {
            copy.enabledPlugins = List.copyOf(enabled);
            copy.disabledPlugins = List.copyOf(disabled);
        });
    }

    List<String> enabledPlugins() {
        return enabledPlugins;
    }

    List<String> disabledPlugins() {
        return disabledPlugins;
    }

    /** The application's own parts. */
    Extensions extensions() {
        return new Extensions(
                usual -> authorizer.apply(authorization.over(usual)), admissionSteps, images, admission.plugins());
    }

    private DavitServerOptions with(Consumer<DavitServerOptions> change) {
        try {
            DavitServerOptions copy = (DavitServerOptions) clone();
            change.accept(copy);
            return copy;
        } catch (CloneNotSupportedException e) {
            throw new IllegalStateException(e);
        }
    }
}

package io.davit.apiserver;

import io.davit.apiserver.admission.AdmissionSettings;
import io.davit.apiserver.aggregation.TrustedProxies;
import io.davit.apiserver.application.HostedApplication;
import io.davit.apiserver.audit.AuditOptions;
import io.davit.apiserver.authorization.Authorization;
import io.davit.apiserver.discovery.HealthCheck;
import io.davit.apiserver.images.ImagePolicyWebhookClient;
import io.davit.apiserver.security.Authenticator;
import io.davit.apiserver.security.Frontend;
import io.davit.apiserver.security.StaticToken;
import io.davit.apiserver.tracing.TracingSettings;
import io.davit.model.name.Cidr;
import io.davit.pki.Credential;
import io.davit.pki.Keyring;
import io.davit.rbac.Authorizer;
import io.davit.registry.admission.image.ImagePolicy;
import io.davit.registry.bootstrap.Bootstrap;
import io.davit.registry.events.EventExpiry;
import io.davit.registry.extension.AdmissionStep;
import io.davit.registry.extension.Extensions;
import io.davit.registry.memory.MemoryLimits;
import io.davit.storage.Store;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import javax.crypto.SecretKey;
import org.jspecify.annotations.Nullable;

/** The options of an API server. Immutable: each {@code with…} method returns a copy. */
public final class DavitServerOptions implements Cloneable {

    private final Store store;
    private final Keyring keyring;
    private Clock clock;
    private RandomGenerator random = new SecureRandom();
    private String address;
    private String advertisedAddress = "";
    private int port;
    private List<StaticToken> tokens;
    private List<Authenticator> authenticators = List.of();
    private Predicate<String> anonymousPaths = path -> true;
    private @Nullable Frontend frontend;
    private boolean bootstrapTokensEnabled;
    private Cidr serviceClusterIpRange = Bootstrap.DEFAULT_SERVICE_RANGE;
    private @Nullable Credential servingCredential;
    private @Nullable Supplier<Credential> publicCredential;
    private @Nullable HostedApplication application;
    private List<X509Certificate> clientAuthorities = List.of();
    private @Nullable TrustedProxies trustedProxies;
    private Duration eventTtl = EventExpiry.DEFAULT_TTL;
    private long maxObjectMemory = MemoryLimits.defaultTotal();
    private @Nullable Long maxNamespaceMemory;
    private boolean serviceAccountAdmissionEnabled;
    private boolean etcdSizeLimitEnforced;
    private List<HealthCheck> healthChecks = List.of();
    private @Nullable AuditOptions audit;
    private @Nullable TracingSettings tracing;
    private int concurrencyLimit = 600;
    private Duration requestTimeout = Duration.ofMinutes(1);
    private @Nullable Path encryptionConfigFile;
    private @Nullable SecretKey secretsKey;
    private Authorization authorization = Authorization.USUAL;
    private UnaryOperator<Authorizer> authorizerDecorator = UnaryOperator.identity();
    private List<AdmissionStep> admissionSteps = List.of();
    private ImagePolicy imagePolicy = ImagePolicy.MISSING;
    private AdmissionSettings admissionSettings = AdmissionSettings.NONE;
    private List<String> enabledPlugins = List.of();
    private List<String> disabledPlugins = List.of();

    /**
     * Creates options with an Event TTL of one hour and warnings for large objects.
     *
     * @param store the object store, which the caller must close
     * @param address the address to listen on
     * @param port the port to listen on; 0 picks a free one
     * @param keyring the CA and the serving certificate
     * @param tokens the static bearer tokens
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

    /** Creates options for a free loopback port, without static tokens. */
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

    /** Sets the clock for all timestamps, expiry and time comparisons, for tests that advance time. */
    public DavitServerOptions withClock(Clock other) {
        return copyWith(copy -> copy.clock = other);
    }

    /** Sets the thread-safe source of UIDs, generated names, cluster IPs and node ports, for repeatable tests. Keys and tokens never use it. */
    public DavitServerOptions withRandom(RandomGenerator other) {
        return copyWith(copy -> copy.random = other);
    }

    public String address() {
        return address;
    }

    public DavitServerOptions withAddress(String other) {
        return copyWith(copy -> copy.address = other);
    }

    /** Returns the IP address that is advertised to other machines; empty if there is none. */
    public String advertised() {
        return advertisedAddress;
    }

    /**
     * Sets the address that is published in the endpoints of the {@code kubernetes} Service. The keyring's certificate
     * must include it.
     */
    public DavitServerOptions withAdvertised(String other) {
        return copyWith(copy -> copy.advertisedAddress = other);
    }

    public int port() {
        return port;
    }

    public DavitServerOptions withPort(int other) {
        return copyWith(copy -> copy.port = other);
    }

    public List<StaticToken> tokens() {
        return tokens;
    }

    public DavitServerOptions withTokens(List<StaticToken> others) {
        return copyWith(copy -> copy.tokens = List.copyOf(others));
    }

    /** Returns the additional authenticators. */
    public List<Authenticator> authenticators() {
        return authenticators;
    }

    /**
     * Sets authenticators that run, in order, after the built-in ones. Those that are closeable are closed with the
     * server.
     */
    public DavitServerOptions withAuthenticators(List<Authenticator> others) {
        return copyWith(copy -> copy.authenticators = List.copyOf(others));
    }

    /**
     * Returns the paths that anonymous clients may request, subject to RBAC. Other anonymous requests are rejected
     * before authorization.
     */
    public Predicate<String> anonymousPaths() {
        return anonymousPaths;
    }

    /**
     * Sets the anonymous paths. The predicate is evaluated for each anonymous request, so its result may change at
     * runtime.
     */
    public DavitServerOptions withAnonymousPaths(Predicate<String> allowed) {
        return copyWith(copy -> copy.anonymousPaths = allowed);
    }

    /** Returns the frontend that sees requests before the API does, or null. */
    public @Nullable Frontend frontend() {
        return frontend;
    }

    public DavitServerOptions withFrontend(Frontend other) {
        return copyWith(copy -> copy.frontend = other);
    }

    /**
     * Returns whether bootstrap tokens (Secrets of type {@code bootstrap.kubernetes.io/token}) authenticate joining
     * nodes.
     */
    public boolean bootstrapTokens() {
        return bootstrapTokensEnabled;
    }

    public DavitServerOptions withBootstrapTokens() {
        return copyWith(copy -> copy.bootstrapTokensEnabled = true);
    }

    Cidr serviceClusterIpRange() {
        return serviceClusterIpRange;
    }

    /** Sets the IPv4 range of cluster IPs for a new store; by default {@code 10.0.0.0/16}. An existing store keeps its range. */
    public DavitServerOptions withServiceClusterIpRange(Cidr other) {
        if (!other.isV4()) {
            throw new IllegalArgumentException("the range of cluster IPs must be IPv4, but is " + other);
        }
        return copyWith(copy -> copy.serviceClusterIpRange = other);
    }

    /** Returns the trusted authenticating proxies, or null. */
    public @Nullable TrustedProxies proxies() {
        return trustedProxies;
    }

    public DavitServerOptions withProxies(TrustedProxies trusted) {
        return copyWith(copy -> copy.trustedProxies = trusted);
    }

    /** Returns the serving certificate and key. */
    public Credential serving() {
        return servingCredential == null ? keyring.servingWithAuthority() : servingCredential;
    }

    /**
     * Serves this certificate instead of the keyring's. It is not renewed, and the server's own kubeconfig does not
     * trust it.
     */
    public DavitServerOptions withServing(Credential other) {
        return copyWith(copy -> copy.servingCredential = other);
    }

    @Nullable
    Supplier<Credential> publicCredential() {
        return publicCredential;
    }

    /**
     * Presents the supplier's current certificate to clients. The server's own kubeconfig keeps working, because it requests
     * the keyring's certificate with {@code tls-server-name}.
     */
    public DavitServerOptions withPublicCertificate(Supplier<Credential> current) {
        return copyWith(copy -> copy.publicCredential = current);
    }

    @Nullable
    HostedApplication application() {
        return application;
    }

    /** Internal API, for the standalone starter. */
    public DavitServerOptions withApplication(HostedApplication hosted) {
        return copyWith(copy -> copy.application = hosted);
    }

    /** Returns the CAs that are trusted for client certificates in addition to the keyring's CA. */
    public List<X509Certificate> clientAuthorities() {
        return clientAuthorities;
    }

    public DavitServerOptions withClientAuthorities(List<X509Certificate> others) {
        return copyWith(copy -> copy.clientAuthorities = List.copyOf(others));
    }

    /** Returns how long Events are retained after their last write; zero retains them forever. */
    public Duration eventTtl() {
        return eventTtl;
    }

    public DavitServerOptions withEventTtl(Duration other) {
        if (other.isNegative()) {
            throw new IllegalArgumentException(
                    "the Event TTL must be positive, or zero to disable expiry, but is " + other);
        }
        return copyWith(copy -> copy.eventTtl = other);
    }

    MemoryLimits memoryLimits() {
        return new MemoryLimits(
                maxObjectMemory,
                Objects.requireNonNullElse(maxNamespaceMemory, MemoryLimits.defaultNamespace(maxObjectMemory)));
    }

    /** Sets the heap that all stored objects may take, or 0 for no limit. The default is a quarter of the heap. */
    public DavitServerOptions withMaxObjectMemory(long bytes) {
        return copyWith(copy -> copy.maxObjectMemory = bytes);
    }

    /** Sets the heap that the objects of one namespace may take, or 0 for no limit. The default is half of the total. */
    public DavitServerOptions withMaxNamespaceMemory(long bytes) {
        return copyWith(copy -> copy.maxNamespaceMemory = bytes);
    }

    /** Returns whether the ServiceAccount admission plugin is enabled. */
    public boolean serviceAccounts() {
        return serviceAccountAdmissionEnabled;
    }

    /**
     * Enables the ServiceAccount admission plugin. Requires the controller that creates the {@code default} service
     * account in each namespace.
     */
    public DavitServerOptions withServiceAccounts() {
        return copyWith(copy -> copy.serviceAccountAdmissionEnabled = true);
    }

    /** Returns the checks that the health endpoints run in addition to the server's own. */
    public List<HealthCheck> healthChecks() {
        return healthChecks;
    }

    /** Adds a health check. Unlike one added to {@link DavitServer#health()}, it applies from the first request. */
    public DavitServerOptions withHealthCheck(HealthCheck check) {
        return copyWith(copy -> copy.healthChecks =
                Stream.concat(healthChecks.stream(), Stream.of(check)).toList());
    }

    /** Returns whether objects over 1.5 MiB are rejected, as on etcd, instead of causing a warning. */
    public boolean asOnEtcd() {
        return etcdSizeLimitEnforced;
    }

    public DavitServerOptions withObjectsAsOnEtcd() {
        return copyWith(copy -> copy.etcdSizeLimitEnforced = true);
    }

    /** Returns the audit options, or null if auditing is disabled. */
    public @Nullable AuditOptions audit() {
        return audit;
    }

    public DavitServerOptions withAudit(@Nullable AuditOptions other) {
        return copyWith(copy -> copy.audit = other);
    }

    /** Returns the tracing settings, or null if tracing is disabled. */
    public @Nullable TracingSettings tracing() {
        return tracing;
    }

    /** Enables tracing. Requires {@code io.opentelemetry:opentelemetry-exporter-otlp} on the class path. */
    public DavitServerOptions withTracing(@Nullable TracingSettings other) {
        return copyWith(copy -> copy.tracing = other);
    }

    /** Returns the server's concurrency limit, in API Priority and Fairness seats. */
    public int seats() {
        return concurrencyLimit;
    }

    public DavitServerOptions withSeats(int other) {
        if (other < 1) {
            throw new IllegalArgumentException("the number of seats must be positive, but is " + other);
        }
        return copyWith(copy -> copy.concurrencyLimit = other);
    }

    /** Returns the timeout for requests that are not long-running. */
    public Duration requestTimeout() {
        return requestTimeout;
    }

    public DavitServerOptions withRequestTimeout(Duration other) {
        if (!other.isPositive()) {
            throw new IllegalArgumentException("the request timeout must be positive, but is " + other);
        }
        return copyWith(copy -> copy.requestTimeout = other);
    }

    /** Returns the EncryptionConfiguration file, or null if encryption at rest is disabled. */
    public @Nullable Path encryption() {
        return encryptionConfigFile;
    }

    /**
     * @param file an EncryptionConfiguration in kube-apiserver's format; it is reloaded when it changes
     */
    public DavitServerOptions withEncryption(Path file) {
        return copyWith(copy -> copy.encryptionConfigFile = file);
    }

    @Nullable
    SecretKey secretsKey() {
        return secretsKey;
    }

    /** Encrypts all Secrets with an AES key, including the existing ones, and in addition to {@link #withEncryption}. */
    public DavitServerOptions withSecretsKey(SecretKey key) {
        return copyWith(copy -> copy.secretsKey = key);
    }

    /** Returns the authorizer chain. */
    public Authorization authorization() {
        return authorization;
    }

    /** Sets the authorizer chain, which is closed with the server. */
    public DavitServerOptions withAuthorization(Authorization other) {
        return copyWith(copy -> copy.authorization = other);
    }

    /**
     * Wraps or replaces the authorizer that is used for requests, admission, policies and access reviews.
     *
     * <pre>{@code
     * options.withAuthorizer(rbac -> new OfficeHours(rbac, clock))
     * }</pre>
     *
     * @param other receives the authorizer of {@link #authorization}, by default RBAC, and returns the one to use
     */
    public DavitServerOptions withAuthorizer(UnaryOperator<Authorizer> other) {
        return copyWith(copy -> copy.authorizerDecorator = other);
    }

    /** Adds admission steps that may mutate or reject writes, in addition to the built-in plugins. */
    public DavitServerOptions withAdmissionSteps(List<AdmissionStep> steps) {
        return copyWith(copy -> copy.admissionSteps = List.copyOf(steps));
    }

    /**
     * Sets the backend of the {@code ImagePolicyWebhook} admission plugin, which takes effect if the plugin is enabled.
     */
    public DavitServerOptions withImagePolicy(ImagePolicy policy) {
        return copyWith(copy -> copy.imagePolicy = policy);
    }

    AdmissionSettings admissionSettings() {
        return admissionSettings;
    }

    /** Configures the built-in admission plugins, including the image policy backend. */
    public DavitServerOptions withAdmissionSettings(AdmissionSettings settings) {
        ImagePolicyWebhookClient.Settings imagePolicy = settings.images();
        return copyWith(copy -> {
            copy.admissionSettings = settings;
            copy.imagePolicy =
                    imagePolicy == null ? copy.imagePolicy : new ImagePolicyWebhookClient(imagePolicy, copy.clock);
        });
    }

    /** Enables and disables built-in admission plugins by their kube-apiserver names. */
    public DavitServerOptions withAdmissionPlugins(List<String> enabled, List<String> disabled) {
        return copyWith(copy -> {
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

    /** Returns the application's extensions to the registry. */
    Extensions extensions() {
        return new Extensions(
                delegate -> authorizerDecorator.apply(authorization.over(delegate)),
                admissionSteps,
                imagePolicy,
                admissionSettings.plugins(),
                random);
    }

    private DavitServerOptions copyWith(Consumer<DavitServerOptions> change) {
        try {
            DavitServerOptions copy = (DavitServerOptions) clone();
            change.accept(copy);
            return copy;
        } catch (CloneNotSupportedException e) {
            throw new IllegalStateException(e);
        }
    }
}

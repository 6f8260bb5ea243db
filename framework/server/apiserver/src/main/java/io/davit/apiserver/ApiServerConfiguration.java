package io.davit.apiserver;

import io.davit.apiserver.account.ServiceAccountTokenIssuer;
import io.davit.apiserver.aggregation.ApiServiceAvailabilityController;
import io.davit.apiserver.aggregation.ExtensionClient;
import io.davit.apiserver.aggregation.TrustedProxies;
import io.davit.apiserver.application.HostedApplication;
import io.davit.apiserver.audit.Audit;
import io.davit.apiserver.audit.AuditOptions;
import io.davit.apiserver.authorization.Authorization;
import io.davit.apiserver.discovery.Health;
import io.davit.apiserver.endpoint.ApiHandler;
import io.davit.apiserver.endpoint.HealthChecks;
import io.davit.apiserver.endpoint.RequestMetricLabels;
import io.davit.apiserver.flowcontrol.FlowController;
import io.davit.apiserver.metrics.Exposition;
import io.davit.apiserver.node.NodeClient;
import io.davit.apiserver.published.ClusterAuthenticationTrust;
import io.davit.apiserver.published.LegacyTokenTracker;
import io.davit.apiserver.published.StoreAnnotations;
import io.davit.apiserver.replicas.ConsistentReads;
import io.davit.apiserver.replicas.SharedKeysCheck;
import io.davit.apiserver.replicas.StoredKeys;
import io.davit.apiserver.security.AnonymousAuthenticator;
import io.davit.apiserver.security.Authenticator;
import io.davit.apiserver.security.BootstrapTokenAuthenticator;
import io.davit.apiserver.security.Frontend;
import io.davit.apiserver.security.FrontendFilter;
import io.davit.apiserver.security.RequestHeaderAuthenticator;
import io.davit.apiserver.security.SecurityFilter;
import io.davit.apiserver.security.ServiceAccountAuthenticator;
import io.davit.apiserver.security.StaticTokenAuthenticator;
import io.davit.apiserver.security.UnionAuthenticator;
import io.davit.apiserver.security.X509Authenticator;
import io.davit.apiserver.server.AlpnHandler;
import io.davit.apiserver.server.IdleConnectionHandler;
import io.davit.apiserver.server.LocalCalls;
import io.davit.apiserver.server.ResponseCompression;
import io.davit.apiserver.server.SecuredHandler;
import io.davit.apiserver.server.ServerPort;
import io.davit.apiserver.server.ServerTls;
import io.davit.apiserver.tracing.Tracing;
import io.davit.apiserver.tracing.TracingSettings;
import io.davit.apiserver.webhook.ApplicationWebhookClientFactory;
import io.davit.apiserver.webhook.HttpWebhookClientFactory;
import io.davit.model.GroupVersionResource;
import io.davit.pki.FrontProxy;
import io.davit.pki.HostNames;
import io.davit.rbac.Authorizer;
import io.davit.registry.Registry;
import io.davit.registry.events.EventExpiry;
import io.davit.registry.watchcache.CachedObject;
import io.davit.storage.Store;
import io.davit.storage.StoreException;
import io.davit.storage.encryption.Encryption;
import io.davit.storage.encryption.SecretEncryptingStore;
import io.netty.channel.ChannelOption;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.crypto.SecretKey;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.reactor.netty.NettyReactiveWebServerFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.server.reactive.HttpHandler;
import org.springframework.security.web.server.MatcherSecurityWebFilterChain;
import org.springframework.security.web.server.SecurityWebFilterChain;
import org.springframework.security.web.server.util.matcher.ServerWebExchangeMatchers;
import org.springframework.web.server.WebHandler;
import reactor.netty.NettyPipeline;
import reactor.netty.http.Http2SettingsSpec;
import reactor.netty.http.HttpProtocol;
import reactor.netty.resources.LoopResources;

/**
 * Defines the server's beans. A request passes only through TLS, the security filter chain with its single filter, and
 * the handler.
 */
@Configuration(proxyBeanMethods = false)
public class ApiServerConfiguration {

    /** Generous, because handshakes queue up when all clients reconnect at once. */
    private static final Duration HANDSHAKE_TIMEOUT = Duration.ofSeconds(30);

    /** How long shutdown waits for clients to read pending responses. */
    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(1);

    /** The maximum size of the request line and headers, which include selectors and continue tokens. */
    private static final int MAX_HEADER_BYTES = 64 * 1024;

    @Bean
    HttpWebhookClientFactory webhooks(DavitServerOptions options) {
        return new HttpWebhookClientFactory(options.admissionSettings().webhookUsers());
    }

    @Bean
    @Nullable
    Encryption encryption(DavitServerOptions options) {
        Path file = options.encryption();
        return file == null ? null : Encryption.of(file);
    }

    @Bean
    @Nullable
    AutoCloseable plaintextRewriter(DavitServerOptions options) {
        SecretKey key = options.secretsKey();
        return key == null ? null : new SecretEncryptingStore(options.store(), key).startRewriting();
    }

    private static Store withEncryptedSecrets(DavitServerOptions options) {
        SecretKey key = options.secretsKey();
        if (key != null) {
            return new SecretEncryptingStore(options.store(), key);
        }
        if (StoredKeys.hasSecretsKey(options.store())) {
            throw new StoreException(
                    "the Secrets in this store are encrypted, because it comes from PostgreSQL: supply that"
                            + " passphrase with --postgresql-passphrase-file or davit.server.postgresql.passphrase");
        }
        return options.store();
    }

    @Bean
    Registry registry(
            DavitServerOptions options, HttpWebhookClientFactory webhooks, ObjectProvider<Encryption> encryption) {
        Encryption configured = encryption.getIfAvailable();
        Store base = withEncryptedSecrets(options);
        Store store = configured == null ? base : configured.over(base);
        HostedApplication application = options.application();
        Registry registry = Registry.open(
                store,
                application == null ? webhooks : new ApplicationWebhookClientFactory(application, webhooks),
                options.extensions(),
                options.serviceClusterIpRange(),
                options.clock());
        try {
            initializeCluster(registry, options);
        } catch (RuntimeException e) {
            registry.close();
            throw e;
        }
        return registry;
    }

    private static void initializeCluster(Registry registry, DavitServerOptions options) {
        if (options.store().isShared()) {
            SharedKeysCheck.verify(registry, options.keyring(), options.clock().instant());
        }
        CachedObject service =
                registry.catalog().get(new GroupVersionResource("", "v1", "services"), "default", "kubernetes");
        if (service != null) {
            options.keyring()
                    .addHosts(HostNames.of(
                            List.of(service.tree().at("/spec/clusterIP").asString(""))));
        }
        registry.catalog().memory().setLimits(options.memoryLimits());
        if (options.asOnEtcd()) {
            registry.writer().enforceEtcdSizeLimit();
        }
        if (options.serviceAccounts()) {
            registry.enableAdmission("ServiceAccount");
        }
        options.enabledPlugins().forEach(registry::enableAdmission);
        options.disabledPlugins().forEach(registry::disableAdmission);
        StoreAnnotations.publish(registry);
        ClusterAuthenticationTrust.publish(
                registry,
                options.keyring().authority(),
                options.keyring().frontProxy().authority(),
                options.proxies());
    }

    @Bean
    EventExpiry eventExpiry(DavitServerOptions options, Registry registry) {
        return EventExpiry.start(options.store(), registry.catalog(), options.eventTtl(), options.clock());
    }

    @Bean
    ServiceAccountTokenIssuer accountTokens(DavitServerOptions options, Registry registry) {
        return new ServiceAccountTokenIssuer(options.keyring().accountKeys(), registry.catalog(), options.clock());
    }

    @Bean
    LegacyTokenTracker tokenUse(DavitServerOptions options, Registry registry) {
        LegacyTokenTracker tracker = new LegacyTokenTracker(registry, options.clock());
        tracker.startTracking();
        return tracker;
    }

    @Bean
    UnionAuthenticator authenticators(
            DavitServerOptions options, ServiceAccountTokenIssuer accounts, LegacyTokenTracker use, Registry registry) {
        List<Authenticator> all = new ArrayList<>();
        TrustedProxies proxies = options.proxies();
        if (proxies == null) {
            all.add(new X509Authenticator());
        } else {
            all.add(new RequestHeaderAuthenticator(proxies));
            all.add(new X509Authenticator(
                    () -> Stream.concat(Stream.of(options.keyring().authority()), options.clientAuthorities().stream())
                            .toList()));
        }
        all.add(new StaticTokenAuthenticator(options.tokens()));
        all.add(new ServiceAccountAuthenticator(accounts, use));
        if (options.bootstrapTokens()) {
            all.add(new BootstrapTokenAuthenticator(registry.catalog(), options.clock()));
        }
        all.addAll(options.authenticators());
        // anonymous authentication is disabled when the authorizer allows everything
        all.add(new AnonymousAuthenticator(path -> !options.authorization().allowsEverything()
                && options.anonymousPaths().test(path)));
        return new UnionAuthenticator(all);
    }

    @Bean
    Authorization authorization(DavitServerOptions options) {
        return options.authorization();
    }

    @Bean
    Authorizer authorizer(Registry registry) {
        return registry.authorizer();
    }

    /** Created before the server, so that it is closed after the last request completes. */
    @Bean
    Audit audit(DavitServerOptions options) {
        AuditOptions auditOptions = options.audit();
        return auditOptions == null ? Audit.NONE : Audit.start(auditOptions, options.clock());
    }

    /** Closed after the last request completes, like the audit backend. */
    @Bean
    Tracing tracing(DavitServerOptions options) {
        TracingSettings tracingSettings = options.tracing();
        return tracingSettings == null ? Tracing.NONE : Tracing.start(tracingSettings);
    }

    @Bean
    FlowController flows(DavitServerOptions options, Registry registry) {
        return new FlowController(registry.catalog(), options.seats(), options.requestTimeout());
    }

    @Bean
    SecurityWebFilterChain securityChain(
            DavitServerOptions options,
            UnionAuthenticator authenticators,
            Audit audit,
            FlowController flows,
            Authorization authorization,
            Authorizer authorizer,
            Registry registry,
            Tracing tracing) {
        SecurityFilter filter = new SecurityFilter(
                new ConsistentReads(registry),
                authenticators,
                audit,
                flows,
                authorizer,
                authorization::asksOthers,
                new RequestMetricLabels(registry.catalog()),
                tracing);
        Frontend frontend = options.frontend();
        return new MatcherSecurityWebFilterChain(
                ServerWebExchangeMatchers.anyExchange(),
                frontend == null
                        ? List.of(filter)
                        : List.of(
                                new FrontendFilter(frontend, authenticators, authorizer, flows.requestTimeout()),
                                filter));
    }

    @Bean
    ExtensionClient extensionClient(DavitServerOptions options, Registry registry) {
        FrontProxy proxy = options.keyring().frontProxy();
        return new ExtensionClient(
                registry.catalog(), proxy, TrustedProxies.with(proxy.authority(), options.proxies()));
    }

    @Bean
    ApiServiceAvailabilityController extensionServers(
            DavitServerOptions options, Registry registry, ExtensionClient client) {
        return ApiServiceAvailabilityController.start(registry.catalog(), registry.writer(), client, options.clock());
    }

    @Bean
    Health health(DavitServerOptions options, Registry registry) {
        Health health = new Health(HealthChecks.forRegistry(registry));
        health.add(options.healthChecks());
        return health;
    }

    @Bean
    Exposition metrics(Registry registry, Health health) {
        return new Exposition(registry.catalog(), health);
    }

    @Bean
    NodeClient nodeClient(DavitServerOptions options) {
        return new NodeClient(options.keyring());
    }

    @Bean
    ApiHandler webHandler(
            Registry registry,
            DavitServerOptions options,
            UnionAuthenticator authenticators,
            ServiceAccountTokenIssuer accounts,
            ApiServiceAvailabilityController extensions,
            ExtensionClient extensionClient,
            Health health,
            Exposition metrics,
            NodeClient nodes) {
        return new ApiHandler(
                registry,
                authenticators,
                accounts,
                extensions,
                extensionClient,
                health,
                metrics,
                nodes,
                options.application(),
                options.clock());
    }

    /**
     * Omits Spring Security's firewall, which rejects paths that Kubernetes serves. The path is parsed once for both
     * authorization and routing, so the two cannot interpret it differently.
     */
    @Bean
    HttpHandler httpHandler(SecurityWebFilterChain security, WebHandler handler) {
        return new SecuredHandler(security, handler);
    }

    @Bean
    LocalCalls localCalls(HttpHandler handler, ApiHandler api, LoopResources eventLoops) {
        return new LocalCalls(handler, api::isProxiedPath, eventLoops.onServer(LoopResources.DEFAULT_NATIVE));
    }

    /**
     * Creates dedicated event loops, because an enclosing application disposes of the shared ones on shutdown. Uses one
     * thread per processor: Reactor Netty's minimum of four costs a fifth of the throughput on two processors.
     */
    @Bean(destroyMethod = "dispose")
    LoopResources eventLoops() {
        return LoopResources.create(
                "davit-http", Math.max(2, Runtime.getRuntime().availableProcessors()), true);
    }

    @Bean
    ServerPort port(DavitServerOptions options, HttpHandler handler, LoopResources eventLoops) {
        NettyReactiveWebServerFactory factory = new NettyReactiveWebServerFactory();
        factory.setLifecycleTimeout(SHUTDOWN_TIMEOUT);
        factory.addServerCustomizers(server -> ResponseCompression.enableOn(server)
                .runOn(eventLoops)
                .secure(tls -> tls.sslContext(ServerTls.createContext(
                                options.keyring(),
                                options::serving,
                                options.publicCredential(),
                                additionalClientCas(options)))
                        .handshakeTimeout(HANDSHAKE_TIMEOUT))
                .protocol(HttpProtocol.H2, HttpProtocol.HTTP11)
                .http2Settings(ApiServerConfiguration::configureHttp2)
                .childOption(ChannelOption.SO_KEEPALIVE, true)
                .doOnChannelInit((observer, channel, remote) -> channel.pipeline()
                        .addFirst("davit.idle", new IdleConnectionHandler(IdleConnectionHandler.DEFAULT_TIMEOUT))
                        .addBefore(NettyPipeline.H2OrHttp11Codec, "davit.protocol", new AlpnHandler()))
                .httpRequestDecoder(
                        decoder -> decoder.maxHeaderSize(MAX_HEADER_BYTES).maxInitialLineLength(MAX_HEADER_BYTES)));
        return new ServerPort(factory, handler, options.address(), options.port());
    }

    private static List<X509Certificate> additionalClientCas(DavitServerOptions options) {
        TrustedProxies proxies = options.proxies();
        return Stream.concat(
                        options.clientAuthorities().stream(),
                        proxies == null ? Stream.empty() : proxies.authorities().stream())
                .toList();
    }

    /** Clients multiplex all their watches on one connection and cancel many of them at once. */
    private static void configureHttp2(Http2SettingsSpec.Builder settings) {
        settings.maxConcurrentStreams(1000).maxHeaderListSize(MAX_HEADER_BYTES).maxDecodedRstFramesPerWindow(2000, 30);
    }
}

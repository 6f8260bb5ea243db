package io.davit.test;

import io.davit.apiserver.DavitServer;
import io.davit.apiserver.DavitServerOptions;
import io.davit.apiserver.ServerInternals;
import io.davit.apiserver.security.StaticToken;
import io.davit.model.internal.ApiTransport;
import io.davit.model.text.YamlTabs;
import io.davit.operator.plan.SpringBootVersions;
import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import io.davit.pki.Pem;
import io.davit.pki.Signer;
import io.davit.registry.request.Caller;
import io.davit.registry.resource.Catalog;
import io.davit.storage.Store;
import io.davit.storage.memory.MemoryStore;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.springframework.util.function.SingletonSupplier;

/** An in-memory API server that runs for one test class. */
public final class RunningDavit implements AutoCloseable {

    private static final String ADMIN_USERNAME = "admin";
    private static final int REQUEST_TIMEOUT_MILLIS = 60_000;

    /** The timeout in milliseconds, which allows for the initial handshakes of a hundred watches on a busy machine. */
    private static final int CONNECTION_TIMEOUT_MILLIS = 60_000;

    private final Store store = MemoryStore.create();
    private final Map<String, String> tokensByUser = new HashMap<>();
    private final List<KubernetesClient> clients = new ArrayList<>();
    private DavitServer server;
    private final Supplier<KubernetesClient> client = SingletonSupplier.of(() -> client(ADMIN_USERNAME));

    private RunningDavit(
            Map<String, List<String>> users,
            boolean withControllers,
            Clock clock,
            UnaryOperator<DavitServerOptions> optionsCustomizer) {
        List<StaticToken> all = new ArrayList<>();
        all.add(createToken(ADMIN_USERNAME, List.of("system:masters")));
        users.forEach((name, groups) -> all.add(createToken(name, groups)));
        Keyring keyring = Keyring.inMemory(HostNames.ofApiServer("10.0.0.1"), Clock.systemUTC());
        // Applies etcd's limits, so that whatever an operator stores here fits into any cluster.
        DavitServerOptions options = DavitServerOptions.of(store, keyring)
                .withClock(clock)
                .withTokens(all)
                .withMaxObjectMemory(0)
                .withObjectsAsOnEtcd();
        server = DavitServer.start(optionsCustomizer.apply(withControllers ? options.withServiceAccounts() : options));
    }

    static RunningDavit start(Map<String, List<String>> users, List<String> manifests) {
        SpringBootVersions.check(warning -> {});
        RunningDavit started = new RunningDavit(users, false, Clock.systemUTC(), UnaryOperator.identity());
        manifests.forEach(started::createFromManifest);
        return started;
    }

    /**
     * Starts a server with an externally controlled clock.
     *
     * @param withControllers whether controllers will run against it
     * @param optionsCustomizer customizes the options
     */
    static RunningDavit start(
            Clock clock, boolean withControllers, UnaryOperator<DavitServerOptions> optionsCustomizer) {
        return new RunningDavit(Map.of(), withControllers, clock, optionsCustomizer);
    }

    private StaticToken createToken(String name, List<String> groups) {
        String token = UUID.randomUUID().toString();
        tokensByUser.put(name, token);
        return new StaticToken(token, new Caller(name, "", groups, Map.of()));
    }

    /** Returns the server's URL, such as {@code https://127.0.0.1:40123}. */
    public URI url() {
        return server.url();
    }

    /** Returns an administrator's client, which is closed with the server. */
    public KubernetesClient client() {
        return client.get();
    }

    /** Returns a client for the user, which is closed with the server. */
    public KubernetesClient client(String user) {
        KubernetesClient created =
                new KubernetesClientBuilder().withConfig(config(user)).build();
        clients.add(created);
        return created;
    }

    /** Returns the user's client configuration, with timeouts that suit busy machines. */
    public Config config(String user) {
        return new ConfigBuilder(Config.empty())
                .withConnectionTimeout(REQUEST_TIMEOUT_MILLIS)
                .withRequestTimeout(REQUEST_TIMEOUT_MILLIS)
                .withMasterUrl(url().toString())
                .withCaCertData(caData())
                .withOauthToken(tokenOf(user))
                .withNamespace("default")
                .withConnectionTimeout(CONNECTION_TIMEOUT_MILLIS)
                .build();
    }

    /** The bearer token of that user; {@code admin} is the administrator. */
    public String tokenOf(String user) {
        String token = tokensByUser.get(user);
        if (token == null) {
            throw new IllegalArgumentException("no user " + user + ": add it with DavitExtension.builder().user(…)");
        }
        return token;
    }

    /** Returns the server's store. */
    Store store() {
        return store;
    }

    ApiTransport transport() {
        return ServerInternals.of(server).localCalls();
    }

    Catalog catalog() {
        return server.registry().catalog();
    }

    /** Returns the signer of the client CA, for controllers that sign certificate requests. */
    public Signer signer() {
        return server.options().keyring().signer();
    }

    /** Simulates a restart: closes all connections, then serves the same objects at the same address. */
    public void restart() {
        DavitServerOptions same = server.options().withPort(server.port());
        server.close();
        server = DavitServer.start(same);
    }

    @Override
    public void close() {
        clients.forEach(KubernetesClient::close);
        server.close();
        store.close();
    }

    private void createFromManifest(String resource) {
        try (InputStream in = RunningDavit.class.getResourceAsStream(resource)) {
            if (in == null) {
                throw new IllegalArgumentException("no resource " + resource + " on the class path");
            }
            String yaml = YamlTabs.toSpaces(new String(in.readAllBytes(), StandardCharsets.UTF_8));
            for (HasMetadata each : client().load(new ByteArrayInputStream(yaml.getBytes(StandardCharsets.UTF_8)))
                    .items()) {
                HasMetadata created = client().resource(each).create();
                if (created instanceof CustomResourceDefinition) {
                    client().resource(created).waitUntilCondition(RunningDavit::isEstablished, 10, TimeUnit.SECONDS);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean isEstablished(HasMetadata object) {
        return object instanceof CustomResourceDefinition crd
                && crd.getStatus() != null
                && crd.getStatus().getConditions() != null
                && crd.getStatus().getConditions().stream()
                        .anyMatch(each -> each.getType().equals("Established")
                                && each.getStatus().equals("True"));
    }

    private String caData() {
        String pem = Pem.certificates(List.of(server.options().keyring().authority()));
        return Base64.getEncoder().encodeToString(pem.getBytes(StandardCharsets.US_ASCII));
    }
}

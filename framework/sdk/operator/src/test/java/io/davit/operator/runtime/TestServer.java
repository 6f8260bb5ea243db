package io.davit.operator.runtime;

import io.davit.apiserver.DavitServer;
import io.davit.apiserver.DavitServerOptions;
import io.davit.apiserver.security.StaticToken;
import io.davit.await.Await;
import io.davit.generator.crd.CrdGenerator;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import io.davit.registry.request.Caller;
import io.davit.storage.Store;
import io.davit.storage.memory.MemoryStore;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.support.GenericApplicationContext;

/** An API server for the runtime's tests, and applications that run operators against it. */
public final class TestServer implements AutoCloseable {

    private static final String ADMIN_TOKEN = "test-token";
    private static final Duration AWAIT_TIMEOUT = Duration.ofSeconds(30);

    private final Store store;
    private DavitServer server;
    private final KubernetesClient client;

    public TestServer() {
        this(MemoryStore.create());
    }

    /** @param store is closed with the server */
    TestServer(Store store) {
        this.store = store;
        StaticToken admin = new StaticToken(ADMIN_TOKEN, new Caller("admin", "", List.of("system:masters"), Map.of()));
        Keyring keyring = Keyring.inMemory(HostNames.ofApiServer("10.0.0.1"), Clock.systemUTC());
        server = DavitServer.start(DavitServerOptions.of(store, keyring).withTokens(List.of(admin)));
        client = new KubernetesClientBuilder()
                .withConfig(config())
                .withKubernetesSerialization(new KubernetesJson().serialization())
                .build();
    }

    public Config config() {
        return new ConfigBuilder(Config.empty())
                .withMasterUrl(server.url().toString())
                .withTrustCerts(true)
                .withOauthToken(ADMIN_TOKEN)
                .withNamespace("default")
                .build();
    }

    public KubernetesClient client() {
        return client;
    }

    public void installCrds(Class<?>... kinds) {
        CrdGenerator.of(List.of(kinds)).forEach(crd -> installCrd(client, crd));
    }

    public static void installCrd(KubernetesClient client, CustomResourceDefinition crd) {
        client.resource(crd).serverSideApply();
        client.resource(crd)
                .waitUntilCondition(
                        each -> each.getStatus() != null
                                && each.getStatus().getConditions() != null
                                && each.getStatus().getConditions().stream()
                                        .anyMatch(is -> is.getType().equals("Established")
                                                && is.getStatus().equals("True")),
                        10,
                        TimeUnit.SECONDS);
    }

    /** Stores an object as it is, with its UID, status and managed fields. */
    void insert(String storageKey, byte[] json) {
        store.compareAndSet(storageKey, 0, json);
    }

    /** Closes all connections, and serves the same objects at the same address. */
    void restart() {
        DavitServerOptions same = server.options().withPort(server.port());
        server.close();
        server = DavitServer.start(same);
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Application {}

    /** Starts an application with these beans. */
    public ConfigurableApplicationContext startApplication(List<Class<?>> beans, String... properties) {
        return new SpringApplicationBuilder(Application.class)
                .web(WebApplicationType.NONE)
                .properties(properties)
                .initializers(context -> {
                    GenericApplicationContext beanFactory = (GenericApplicationContext) context;
                    beanFactory.registerBean(Config.class, this::config);
                    beans.forEach(beanFactory::registerBean);
                })
                .run();
    }

    public static void await(String description, BooleanSupplier condition) {
        Await.atMost(AWAIT_TIMEOUT).alias(description).until(condition::getAsBoolean);
    }

    <T extends HasMetadata> T awaitObject(Class<T> kind, String name, Predicate<T> condition) {
        return client.resources(kind)
                .inNamespace("default")
                .withName(name)
                .waitUntilCondition(found -> found != null && condition.test(found), 30, TimeUnit.SECONDS);
    }

    @Override
    public void close() {
        client.close();
        server.close();
        store.close();
    }
}

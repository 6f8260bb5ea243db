package io.davit.test.controllers.members;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.davit.apiserver.DavitServer;
import io.davit.apiserver.DavitServerOptions;
import io.davit.apiserver.security.StaticToken;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.operator.runtime.schedule.OperatorClock;
import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import io.davit.pki.Pem;
import io.davit.registry.request.Caller;
import io.davit.storage.Store;
import io.davit.storage.memory.MemoryStore;
import io.davit.test.TestControllers;
import io.davit.test.TestNodes;
import io.davit.test.controllers.ControlPlaneOfTests;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.io.InputStream;
import java.time.Clock;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.zip.GZIPInputStream;
import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.support.GenericApplicationContext;

/** A cluster with one simulated node, on a store that may already have objects. */
final class ReleasedCluster implements AutoCloseable {

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Application {}

    final KubernetesClient client;
    private final DavitServer server;
    private final TestControllers.Running controllers;

    ReleasedCluster(Store store) {
        Keyring keyring = Keyring.inMemory(HostNames.ofApiServer("10.0.0.1"), Clock.systemUTC());
        server = DavitServer.start(DavitServerOptions.of(store, keyring)
                .withServiceAccounts()
                .withTokens(List.of(new StaticToken("admin", Caller.of("admin", "system:masters")))));
        client = new KubernetesClientBuilder()
                .withConfig(config())
                .withKubernetesSerialization(new KubernetesJson().serialization())
                .build();
        controllers =
                new ControlPlaneOfTests().start(config(), new TestNodes(1, ""), new OperatorClock(Clock.systemUTC()));
    }

    /** Returns a store with the objects of a fixture in {@code releases}. */
    static Store loadStore(String fixture) throws IOException {
        Store store = MemoryStore.create();
        ObjectMapper json = new ObjectMapper();
        try (InputStream objects = new GZIPInputStream(Objects.requireNonNull(
                ReleasedCluster.class.getResourceAsStream("/releases/" + fixture + ".json.gz")))) {
            for (var object : json.readTree(objects).properties()) {
                store.compareAndSet(object.getKey(), 0, json.writeValueAsBytes(object.getValue()));
            }
        }
        return store;
    }

    ConfigurableApplicationContext startOperators(QuorumOperators.Database database) {
        return start(
                beans -> {
                    beans.registerBean(QuorumOperators.Database.class, () -> database);
                    beans.registerBean(QuorumOperators.OfStatefulSet.class);
                    beans.registerBean(QuorumOperators.OfPods.class);
                    beans.registerBean(QuorumOperators.OfWorkloads.class);
                },
                "davit.operator.max-concurrent-disruptions=100");
    }

    /** Starts a process of an application with these operators. */
    ConfigurableApplicationContext start(Consumer<GenericApplicationContext> operators, String... properties) {
        return start(config(), operators, properties);
    }

    /** Starts a process that has only the permissions of a user. */
    ConfigurableApplicationContext startAs(String user, Consumer<GenericApplicationContext> operators) {
        return start(new ConfigBuilder(config()).withImpersonateUsername(user).build(), operators);
    }

    private static ConfigurableApplicationContext start(
            Config config, Consumer<GenericApplicationContext> operators, String... properties) {
        return new SpringApplicationBuilder(Application.class)
                .web(WebApplicationType.NONE)
                .bannerMode(Banner.Mode.OFF)
                .properties(properties)
                .initializers(context -> {
                    GenericApplicationContext beans = (GenericApplicationContext) context;
                    beans.registerBean(Config.class, () -> config);
                    operators.accept(beans);
                })
                .run();
    }

    private Config config() {
        return new ConfigBuilder(Config.empty())
                .withMasterUrl(server.url().toString())
                .withCaCertData(Base64.getEncoder()
                        .encodeToString(Pem.certificates(
                                        List.of(server.options().keyring().authority()))
                                .getBytes(US_ASCII)))
                .withOauthToken("admin")
                .withNamespace("default")
                .build();
    }

    @Override
    public void close() {
        controllers.close();
        client.close();
        server.close();
    }
}

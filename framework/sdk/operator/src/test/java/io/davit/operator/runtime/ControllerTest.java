package io.davit.operator.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.operator.External;
import io.davit.operator.Operator;
import io.davit.operator.Resources;
import io.davit.operator.cache.Cache;
import io.davit.operator.cache.Key;
import io.davit.operator.client.ClusterClient;
import io.davit.operator.client.ResourceController;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.Service;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.context.ConfigurableApplicationContext;

/** The public controller API, beside an annotated operator. */
class ControllerTest {

    /** Copies the Secret that an item names into a ConfigMap. */
    static class SecretCopyController implements Controller {

        final AtomicReference<Cluster> startedCluster = new AtomicReference<>();

        @Override
        public String name() {
            return "copier";
        }

        @Override
        public Reconciler start(Cluster cluster) {
            startedCluster.set(cluster);
            Cache<Item> items = cluster.watch(cluster.cache(Item.class, "for=copier", ""));
            items.addIndex("value", item -> List.of(item.value()));
            Cache<Secret> secrets = cluster.watchAll(
                    Secret.class,
                    secret -> items.find("value", Resources.name(secret)).stream()
                            .map(Key::of)
                            .toList());
            cluster.watchOwned(cluster.cache(ConfigMap.class), Item.class);
            return key -> {
                items.get(key)
                        .ifPresent(item -> secrets.get(new Key(key.namespace(), item.value()))
                                .ifPresent(secret -> {
                                    ConfigMap copy = new ConfigMapBuilder()
                                            .withMetadata(Items.metadataBuilder(key.name())
                                                    .build())
                                            .addToData(secret.getData())
                                            .addToData("kind", MDC.get("kind"))
                                            .build();
                                    copy.addOwnerReference(item).setController(true);
                                    cluster.api().apply(copy, name());
                                }));
                return Result.done();
            };
        }
    }

    /** Has an index with the same name on the same informer. */
    static class SameIndexNameController implements Controller {

        final AtomicReference<Cache<Item>> cache = new AtomicReference<>();

        @Override
        public String name() {
            return "neighbor";
        }

        @Override
        public Reconciler start(Cluster cluster) {
            Cache<Item> items = cluster.cache(Item.class, "for=copier", "");
            items.addIndex("value", item -> List.of(Resources.name(item)));
            cache.set(items);
            return key -> Result.done();
        }
    }

    /** Fails once, and then asks for a requeue. */
    static class CountingController implements ResourceController {

        final AtomicInteger callCount = new AtomicInteger();

        @Override
        public String name() {
            return "counter";
        }

        @Override
        public Class<Item> kind() {
            return Item.class;
        }

        @Override
        public Optional<Duration> reconcile(ClusterClient client, @Nullable String namespace, String name)
                throws IOException {
            if (name.equals("counted") && callCount.incrementAndGet() == 1) {
                throw new IOException("unavailable");
            }
            return Optional.of(Duration.ofHours(1));
        }
    }

    @Operator(selector = "for=caller")
    static class Caller {

        @External(keep = true)
        void call(Item item) throws Exception {
            LoggerFactory.getLogger(Caller.class).warn("calling the service");
            throw new ExecutionException(
                    new IOException("login failed", new IOException("the certificate has expired")));
        }
    }

    private static TestServer server;
    private static Items items;
    private static ConfigurableApplicationContext application;

    @BeforeAll
    static void start() {
        server = new TestServer();
        server.installCrds(Item.class);
        items = new Items(server);
        // The API server has initialized logging, which the application would otherwise keep.
        LoggingSystem.get(ControllerTest.class.getClassLoader()).cleanUp();
        application = server.startApplication(
                List.of(
                        SameIndexNameController.class,
                        SecretCopyController.class,
                        CountingController.class,
                        Caller.class),
                "davit.operator.retry.initial-interval=50ms");
        TestServer.await("started", application.getBean(Operators.class)::isStarted);
    }

    @AfterAll
    static void stop() {
        application.close();
        server.close();
    }

    private static void applySecret(String name, String value) {
        server.client()
                .resource(new SecretBuilder()
                        .withMetadata(Items.metadataBuilder(name).build())
                        .addToData("value", value)
                        .build())
                .serverSideApply();
    }

    @Test
    void watchesReferencedAndOwnedObjects() {
        items.apply("copier", "copy", "source");
        applySecret("source", "AAAA");
        server.awaitObject(ConfigMap.class, "copy", it -> it.getData().equals(Map.of("value", "AAAA", "kind", "Item")));

        applySecret("source", "BBBB");
        ConfigMap copy =
                server.awaitObject(ConfigMap.class, "copy", it -> it.getData().containsValue("BBBB"));

        TestServer.await("quiet", application.getBean(Operators.class)::isIdle);
        server.client().resource(copy).delete();
        server.awaitObject(
                ConfigMap.class,
                "copy",
                it -> !it.getMetadata().getUid().equals(copy.getMetadata().getUid()));
        assertThat(otherControllerCache().find("value", "copy")).hasSize(1);
        assertThat(otherControllerCache().find("value", "source")).isEmpty();
    }

    private static Cache<Item> otherControllerCache() {
        return Objects.requireNonNull(
                application.getBean(SameIndexNameController.class).cache.get());
    }

    @Test
    void rejectsLateCacheRegistrationAndUnknownIndex() {
        Cluster cluster = Objects.requireNonNull(
                application.getBean(SecretCopyController.class).startedCluster.get());

        assertThatThrownBy(() -> cluster.cache(Service.class)).hasMessageContaining("in Controller.start");
        assertThatThrownBy(() -> otherControllerCache().addIndex("late", item -> List.of()))
                .hasMessageContaining("in Controller.start");
        assertThatThrownBy(() -> otherControllerCache().find("typo", "a")).hasMessageContaining("no index named typo");
    }

    @Test
    void retriesAndRequeuesAResourceController() {
        AtomicInteger calls = application.getBean(CountingController.class).callCount;
        items.apply("nobody", "counted", "1");
        TestServer.await("retried", () -> calls.get() == 2);

        application.getBean(Operators.class).advanceClock(Duration.ofHours(1));

        TestServer.await("requeued", () -> calls.get() == 3);
    }

    @Test
    void includesResourceInLogsAndRootCauseInConditions() {
        PrintStream console = System.out;
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        System.setOut(new PrintStream(output, true, StandardCharsets.UTF_8));
        try {
            Item item = items.apply("caller", "shop", "1");

            assertThat(items.awaitReadyReason(item, "Failed"))
                    .isEqualTo("call: IOException: login failed: the certificate has expired");
            LoggerFactory.getLogger(Caller.class).warn("outside");
            server.client().resource(item).delete();
        } finally {
            System.setOut(console);
        }
        assertThat(output.toString(StandardCharsets.UTF_8))
                .containsPattern("] \\[Item default/shop [0-9a-f]{16}] \\S+ +: calling the service")
                .containsPattern("main] \\S+ +: outside");
    }
}

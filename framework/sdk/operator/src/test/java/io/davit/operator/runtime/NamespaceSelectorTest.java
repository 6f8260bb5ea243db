package io.davit.operator.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.operator.Cleanup;
import io.davit.operator.Desired;
import io.davit.operator.Operator;
import io.davit.operator.Task;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.javaoperatorsdk.operator.api.reconciler.Cleaner;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.DeleteControl;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.ConfigurableApplicationContext;

/** Each kind of controller serves the namespaces that match {@code davit.operator.namespace-selector}. */
@Tag("slow")
class NamespaceSelectorTest {

    private static final String SELECTOR = "davit.operator.namespace-selector=team=shop";

    /** Records what every controller does, such as {@code reconciler cleans up shop}. */
    static class Log {
        final Set<String> lines = ConcurrentHashMap.newKeySet();

        void add(String action, HasMetadata resource) {
            lines.add(action + " " + resource.getMetadata().getNamespace());
        }
    }

    @Operator
    record Notes(Log log) {
        @Desired
        ConfigMap note(Item item) {
            log.add("operator reconciles", item);
            return new ConfigMapBuilder()
                    .addToData("value", item.getSpec().value())
                    .build();
        }

        @Cleanup
        void cleanUp(Item item) {
            log.add("operator cleans up", item);
        }
    }

    @ControllerConfiguration(finalizerName = "example.com/reconciler")
    record ItemReconciler(Log log) implements Reconciler<Item>, Cleaner<Item> {
        @Override
        public UpdateControl<Item> reconcile(Item item, Context<Item> context) {
            log.add("reconciler reconciles", item);
            return UpdateControl.noUpdate();
        }

        @Override
        public DeleteControl cleanup(Item item, Context<Item> context) {
            log.add("reconciler cleans up", item);
            return DeleteControl.defaultDelete();
        }
    }

    record ItemController(Log log) implements Controller {
        @Override
        public String name() {
            return "collector";
        }

        @Override
        public Reconciler start(Cluster cluster) {
            cluster.watch(Item.class);
            return key -> {
                log.lines.add("controller reconciles " + key.namespace());
                return Result.done();
            };
        }
    }

    @Operator
    record Jobs(Log log) {
        @Task
        void work(Item item) throws InterruptedException {
            log.add("task starts", item);
            try {
                new CountDownLatch(1).await();
            } finally {
                log.add("task stops", item);
            }
        }
    }

    private final TestServer server = new TestServer();

    @BeforeEach
    void installCrds() {
        server.installCrds(Item.class);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"leader-election", "sharding"})
    void followsTheLabelAndCleansUpNothingWithoutIt(String coordination) {
        label("shop", "shop");
        label("blog", "blog");
        Resource<Item> shop = createItem("shop");
        Resource<Item> blog = createItem("blog");
        try (var application = server.startApplication(
                List.of(Log.class, Notes.class, ItemReconciler.class, ItemController.class),
                SELECTOR,
                "davit.operator." + coordination + ".enabled=true",
                "davit.operator.leader-election.retry-period=100ms")) {
            Set<String> log = application.getBean(Log.class).lines;
            awaitReconciled(application, "shop");
            assertThat(log).noneMatch(line -> line.endsWith("blog"));
            assertThat(blog.get().getFinalizers()).isEmpty();

            label("shop", "nobody");
            label("blog", "shop");
            awaitReconciled(application, "blog");
            log.clear();
            assertThat(shop.get().getFinalizers()).hasSize(2);
            shop.delete();
            awaitIdle(application);
            blog.patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\":{\"value\":\"2\"}}");
            awaitReconciled(application, "blog");

            assertThat(log).noneMatch(line -> line.endsWith("shop"));
            assertThat(shop.get().getFinalizers()).hasSize(2);
            assertThat(server.client()
                            .configMaps()
                            .inNamespace("shop")
                            .withName("item")
                            .get())
                    .isNotNull();

            label("shop", "shop");
            TestServer.await("deleted", () -> shop.get() == null);
            assertThat(log).contains("operator cleans up shop", "reconciler cleans up shop");
        }
    }

    @Test
    void interruptsATaskAndRunsItAgainWhenTheLabelReturns() {
        label("shop", "shop");
        createItem("shop");
        try (var application = server.startApplication(List.of(Log.class, Jobs.class), SELECTOR)) {
            Set<String> log = application.getBean(Log.class).lines;
            TestServer.await("started", () -> log.remove("task starts shop"));

            label("shop", "nobody");
            TestServer.await("stopped", () -> log.remove("task stops shop"));
            awaitIdle(application);
            assertThat(log).isEmpty();

            label("shop", "shop");
            TestServer.await("started again", () -> {
                application.getBean(Operators.class).advanceClock(Duration.ofSeconds(10));
                return log.contains("task starts shop");
            });
        }
    }

    @Test
    void doesNotStartWhileTheNamespacesAreUnknown() {
        try (var application = server.startApplication(
                List.of(ForbiddenNamespaceTest.ImpersonatingInterceptor.class, Log.class, ItemController.class),
                SELECTOR,
                "davit.operator.cache-sync-timeout=1s")) {
            Operators operators = application.getBean(Operators.class);

            TestServer.await(
                    "reported",
                    () -> operators
                            .startupError()
                            .filter(error -> error.contains("forbidden"))
                            .isPresent());

            assertThat(operators.startupError().orElseThrow()).contains("namespaces with team=shop");
            assertThat(operators.isStarted()).isFalse();
        }
    }

    @Test
    void rejectsAnInvalidSelector() {
        assertThatThrownBy(() -> server.startApplication(List.of(), "davit.operator.namespace-selector=team: shop"))
                .rootCause()
                .hasMessageStartingWith("davit.operator.namespace-selector must be a label selector");
    }

    private static void awaitReconciled(ConfigurableApplicationContext application, String namespace) {
        List<String> expected = Stream.of("operator", "reconciler", "controller")
                .map(each -> each + " reconciles " + namespace)
                .toList();
        TestServer.await(
                expected.toString(), () -> application.getBean(Log.class).lines.containsAll(expected));
        awaitIdle(application);
    }

    private static void awaitIdle(ConfigurableApplicationContext application) {
        Operators operators = application.getBean(Operators.class);
        TestServer.await(
                "idle",
                () -> operators.isIdle() && operators.clusters().getFirst().cachesMatchServer() && operators.isIdle());
    }

    private void label(String namespace, String team) {
        server.client()
                .resource(new NamespaceBuilder()
                        .withMetadata(Items.metadataBuilder(namespace)
                                .withNamespace(null)
                                .addToLabels("team", team)
                                .build())
                        .build())
                .serverSideApply();
    }

    private Resource<Item> createItem(String namespace) {
        Item item = new Item();
        item.setMetadata(Items.metadataBuilder("item").withNamespace(namespace).build());
        item.setSpec(new Item.Spec("1"));
        server.client().resource(item).create();
        return server.client().resources(Item.class).inNamespace(namespace).withName("item");
    }
}

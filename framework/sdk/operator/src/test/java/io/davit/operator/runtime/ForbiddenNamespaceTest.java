package io.davit.operator.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.Desired;
import io.davit.operator.Operator;
import io.davit.operator.Ref;
import io.davit.operator.Related;
import io.davit.operator.cache.Key;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller;
import io.davit.operator.runtime.cluster.OperatorCluster;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.rbac.RoleBindingBuilder;
import io.fabric8.kubernetes.api.model.rbac.RoleBuilder;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;

/** An operator that watches several namespaces through a RoleBinding in each. */
class ForbiddenNamespaceTest {

    private static final String USER = "system:serviceaccount:default:operator";
    private static final String OTHER_NAMESPACE = "kube-public";

    static class ImpersonatingInterceptor implements Interceptor {

        @Override
        public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
            builder.setHeader("Impersonate-User", USER);
        }
    }

    @Operator(selector = "for=notes")
    static class Notes {

        @Related(required = false)
        Ref<Secret> secret(Item item) {
            return Ref.to("secret");
        }

        @Desired
        ConfigMap note(Item item, Optional<Secret> secret) {
            return new ConfigMapBuilder()
                    .addToData("secret", String.valueOf(secret.isPresent()))
                    .build();
        }
    }

    static class RecordingController implements Controller {

        final Set<Key> reconciledKeys = ConcurrentHashMap.newKeySet();

        @Override
        public String name() {
            return "collector";
        }

        @Override
        public Reconciler start(Cluster cluster) {
            cluster.watch(Item.class);
            cluster.cache(Secret.class);
            return key -> {
                reconciledKeys.add(key);
                return Result.done();
            };
        }
    }

    @ControllerConfiguration
    static class JosdkCollector implements Reconciler<Item> {

        final Set<String> reconciledNames = ConcurrentHashMap.newKeySet();

        @Override
        public UpdateControl<Item> reconcile(Item item, Context<Item> context) {
            reconciledNames.add(item.getMetadata().getName());
            return UpdateControl.noUpdate();
        }
    }

    private final TestServer server = new TestServer();
    private final Items items = new Items(server);

    @BeforeEach
    void installCrds() {
        server.installCrds(Item.class);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private ConfigurableApplicationContext startApplication() {
        return server.startApplication(
                List.of(ImpersonatingInterceptor.class, Notes.class, RecordingController.class),
                "davit.operator.namespaces=default,deleted," + OTHER_NAMESPACE);
    }

    private void grantAllVerbs(String namespace, String... resources) {
        ObjectMeta meta =
                Items.metadataBuilder("operator").withNamespace(namespace).build();
        server.client()
                .resource(new RoleBuilder()
                        .withMetadata(meta)
                        .addNewRule()
                        .withApiGroups("*")
                        .withVerbs("*")
                        .withResources(resources)
                        .endRule()
                        .build())
                .serverSideApply();
        server.client()
                .resource(new RoleBindingBuilder()
                        .withMetadata(meta)
                        .withNewRoleRef("rbac.authorization.k8s.io", "Role", "operator")
                        .addNewSubject()
                        .withKind("User")
                        .withName(USER)
                        .endSubject()
                        .build())
                .serverSideApply();
    }

    private void createItemInOtherNamespace() {
        Item item = new Item();
        item.setMetadata(Items.metadataBuilder("other")
                .withNamespace(OTHER_NAMESPACE)
                .addToLabels("for", "notes")
                .build());
        item.setSpec(new Item.Spec("1"));
        server.client().resource(item).create();
    }

    private Optional<ConfigMap> findConfigMapInOtherNamespace() {
        return Optional.ofNullable(server.client()
                .configMaps()
                .inNamespace(OTHER_NAMESPACE)
                .withName("other")
                .get());
    }

    @Test
    void doesNotWaitForAForbiddenWatchToReportAWrite() {
        grantAllVerbs("default", "*");
        createItemInOtherNamespace();
        try (var application = startApplication()) {
            Operators operators = application.getBean(Operators.class);
            TestServer.await("quiet", operators::isIdle);
            var cache = operators.clusters().getFirst().operators().getFirst().resources();
            Item written = server.client()
                    .resources(Item.class)
                    .inNamespace(OTHER_NAMESPACE)
                    .withName("other")
                    .require();

            cache.wrote(written);

            assertThat(cache.get(Key.of(written))).isPresent();
            assertThat(cache.isCaughtUp()).isTrue();
        }
    }

    @Test
    void suspendsOnlyForbiddenNamespacesUntilAccessIsGranted() {
        grantAllVerbs("default", "*");
        grantAllVerbs(OTHER_NAMESPACE, "items", "items/status", "items/finalizers", "configmaps");
        server.client()
                .resource(new SecretBuilder()
                        .withMetadata(Items.metadataBuilder("secret")
                                .withNamespace(OTHER_NAMESPACE)
                                .build())
                        .build())
                .create();
        createItemInOtherNamespace();
        try (var application = startApplication()) {
            Operators operators = application.getBean(Operators.class);
            Set<Key> reconciled = application.getBean(RecordingController.class).reconciledKeys;
            Item item = items.applyAndAwaitReconciled("notes", "own", "1");
            TestServer.await("quiet", () -> !reconciled.isEmpty() && operators.isIdle());

            assertThat(reconciled).containsExactly(Key.of(item));
            assertThat(findConfigMapInOtherNamespace()).isEmpty();
            assertThat(operators.clusters().getFirst().isHealthy()).isTrue();
            assertThat(operators.clusters().getFirst().forbiddenNamespaces())
                    .containsExactly("deleted", OTHER_NAMESPACE);

            grantAllVerbs(OTHER_NAMESPACE, "*");

            TestServer.await("resumed", () -> findConfigMapInOtherNamespace().isPresent() && reconciled.size() == 2);
            assertThat(findConfigMapInOtherNamespace().orElseThrow().getData()).containsEntry("secret", "true");
        }
    }

    @Test
    void staysHealthyWhenNamespaceBecomesForbidden() {
        grantAllVerbs("default", "*");
        grantAllVerbs(OTHER_NAMESPACE, "*");
        try (var application = startApplication()) {
            TestServer.await("started", application.getBean(Operators.class)::isStarted);
            OperatorCluster cluster =
                    application.getBean(Operators.class).clusters().getFirst();

            grantAllVerbs(OTHER_NAMESPACE, "pods");
            server.restart(); // an open watch is not authorized again

            TestServer.await(
                    "healthy", () -> cluster.forbiddenNamespaces().contains(OTHER_NAMESPACE) && cluster.isHealthy());
            items.applyAndAwaitReconciled("notes", "own", "1");
        }
    }

    @Test
    void acquiresShardsWithoutWaitingForAForbiddenNamespace() {
        grantAllVerbs("default", "*");
        try (var application = server.startApplication(
                List.of(ImpersonatingInterceptor.class, Notes.class),
                "davit.operator.namespaces=default,deleted",
                "davit.operator.sharding.enabled=true",
                "davit.operator.leader-election.retry-period=100ms")) {
            items.applyAndAwaitReconciled("notes", "own", "1");

            assertThat(application.getBean(Operators.class).startupError()).isEmpty();
        }
    }

    @Test
    void doesNotStartIfEveryNamespaceIsForbidden() {
        try (var application = startApplication()) {
            Operators operators = application.getBean(Operators.class);

            TestServer.await("reported", () -> operators.startupError().isPresent());

            assertThat(operators.startupError().orElseThrow()).contains("is forbidden in every namespace");
            assertThat(operators.isStarted()).isFalse();
        }
    }

    @Test
    void runsJosdkReconcilerInAllowedNamespaces() {
        grantAllVerbs("default", "*");
        createItemInOtherNamespace();
        items.apply("nobody", "own", "1");
        try (var application = server.startApplication(
                List.of(ImpersonatingInterceptor.class, JosdkCollector.class),
                "davit.operator.namespaces=default," + OTHER_NAMESPACE)) {
            Operators operators = application.getBean(Operators.class);
            Set<String> reconciled = application.getBean(JosdkCollector.class).reconciledNames;
            TestServer.await("reconciled", () -> operators.isStarted() && reconciled.contains("own"));
            assertThat(operators.clusters().getFirst().forbiddenNamespaces()).containsExactly(OTHER_NAMESPACE);

            grantAllVerbs(OTHER_NAMESPACE, "*");

            TestServer.await("resumed", () -> {
                operators.advanceClock(Duration.ofMinutes(1));
                return reconciled.contains("other");
            });
        }
    }
}

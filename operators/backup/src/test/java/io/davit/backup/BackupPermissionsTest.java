package io.davit.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.locations.AccessChecker;
import io.davit.locations.location.DefaultLocation;
import io.davit.operator.client.ClusterClient;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.operator.runtime.cluster.ControllerTokens;
import io.davit.operator.runtime.cluster.OperatorBeans;
import io.davit.operator.runtime.cluster.OperatorCluster;
import io.davit.operator.runtime.cluster.Settings;
import io.davit.operator.runtime.event.EventRecorder;
import io.davit.operator.runtime.metrics.Telemetry;
import io.davit.operator.runtime.schedule.OperatorClock;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With the rights of its chart the operator backs up all there is, and writes only what is its own. */
@Tag("slow")
class BackupPermissionsTest {

    private static final Path RBAC_RULES_DIRECTORY = Path.of("../../charts/backup/files/rbac");

    private static final String OPERATOR_RBAC_TEMPLATE = """
            apiVersion: rbac.authorization.k8s.io/v1
            kind: ClusterRole
            metadata: {name: operator}
            rules:
            %s%s
            ---
            apiVersion: rbac.authorization.k8s.io/v1
            kind: ClusterRoleBinding
            metadata: {name: operator}
            roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: operator}
            subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: operator}]
            """;

    private static final String SHOP_MANIFEST = """
            apiVersion: v1
            kind: Namespace
            metadata: {name: shop}
            ---
            apiVersion: v1
            kind: ConfigMap
            metadata: {name: prices, namespace: shop}
            data: {tea: "3"}
            ---
            apiVersion: davit.io/v1
            kind: Backup
            metadata: {name: nightly, namespace: default}
            spec: {source: shop, retention: 1}
            ---
            apiVersion: davit.io/v1
            kind: BackupRun
            metadata: {name: first, namespace: default}
            spec: {backupRef: {name: nightly}}
            """;

    private static final String ROLE_BINDING_MANIFEST = """
            apiVersion: rbac.authorization.k8s.io/v1
            kind: RoleBinding
            metadata: {name: davit-cluster-admin, namespace: shop}
            roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
            subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: operator}]
            """;

    @TempDir
    private static Path folder;

    private static TestServer server;

    @BeforeAll
    static void start() throws IOException {
        server = new TestServer("operator");
        server.create(
                server.adminClient(),
                OPERATOR_RBAC_TEMPLATE.formatted(
                        Files.readString(RBAC_RULES_DIRECTORY.resolve("cluster.yaml")),
                        Files.readString(RBAC_RULES_DIRECTORY.resolve("watched.yaml"))));
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static OperatorCluster newOperator(KubernetesClient client, OperatorClock clock) {
        KubernetesJson json = new KubernetesJson();
        BackupOperators operators = BackupOperators.of(
                client,
                ClusterClient.of(client),
                new EventRecorder(new ApiClient(client, json, Duration.ofSeconds(30)), clock).from("davit-backup"),
                new DefaultLocation(folder, folder.resolve("key")),
                1,
                clock,
                new SimpleMeterRegistry());
        Settings settings = new Settings(
                Set.of(),
                4,
                Duration.ofSeconds(30),
                Duration.ofSeconds(10),
                Duration.ofSeconds(2),
                new Settings.Retry(Duration.ofMillis(20), Duration.ofMillis(100), 2),
                Optional.empty(),
                ControllerTokens.NONE);
        return new OperatorCluster(
                "permissions",
                client,
                json,
                settings,
                clock,
                Telemetry.none(),
                new OperatorBeans(
                        operators.controllers().stream()
                                .collect(Collectors.toMap(each -> OperatorPlan.of(each.getClass()), each -> each)),
                        List.of(),
                        List.of()));
    }

    /** Waits until an object in {@code default} has such a condition, and returns its message. */
    private static String awaitCondition(String kind, String name, String type, String status, String reason) {
        GenericKubernetesResource object = server.adminClient()
                .genericKubernetesResources("davit.io/v1", kind)
                .inNamespace("default")
                .withName(name)
                .waitUntilCondition(
                        each -> findConditionMessage(each, type, status, reason).isPresent(), 60, TimeUnit.SECONDS);
        return findConditionMessage(object, type, status, reason).orElseThrow();
    }

    private static Optional<String> findConditionMessage(
            @Nullable GenericKubernetesResource object, String type, String status, String reason) {
        List<Map<String, Object>> conditions = object == null ? null : object.get("status", "conditions");
        return Stream.ofNullable(conditions)
                .flatMap(List::stream)
                .filter(each -> type.equals(each.get("type"))
                        && status.equals(each.get("status"))
                        && reason.equals(each.get("reason")))
                .map(each -> String.valueOf(each.get("message")))
                .findFirst();
    }

    @Test
    void suggestsNoRoleBindingForAMissingNamespace() {
        try (KubernetesClient client = server.client("operator")) {
            AccessChecker accessChecker = new AccessChecker(client);

            assertThatThrownBy(() -> accessChecker.requireExecPermission("typo"))
                    .hasMessage("namespace typo does not exist");
            assertThat(accessChecker.forbiddenException("create pods", AccessChecker.CLUSTER_ADMIN_ROLE, "copy"))
                    .hasMessageContaining("To allow it: kubectl create clusterrolebinding");
            assertThatThrownBy(() -> accessChecker.requireExecPermission("default"))
                    .hasMessageContaining("To allow it: kubectl create rolebinding");
        }
    }

    @Test
    void retriesRestoreUntilWritePermissionIsGranted() {
        OperatorClock clock = new OperatorClock(Clock.systemUTC());
        try (KubernetesClient client = server.client("operator");
                OperatorCluster operator = newOperator(client, clock)) {
            operator.start();
            server.create(server.adminClient(), SHOP_MANIFEST);
            awaitCondition("BackupRun", "first", "Verified", "True", "Restored");
            ConfigMap prices =
                    client.configMaps().inNamespace("shop").withName("prices").get();
            prices.setData(Map.of("tea", "4"));
            assertThatThrownBy(() -> client.resource(prices).update()).hasMessageContaining("forbidden");
            server.adminClient().resource(prices).update();

            server.create(server.adminClient(), """
                    apiVersion: davit.io/v1
                    kind: Restore
                    metadata: {name: back, namespace: default}
                    spec: {backup: nightly, conflictPolicy: Update}
                    """);
            assertThat(awaitCondition("Restore", "back", "Ready", "False", "NotAllowed"))
                    .contains(
                            "kubectl create rolebinding davit-cluster-admin --clusterrole=cluster-admin --user=operator"
                                    + " -n shop");

            server.create(server.adminClient(), ROLE_BINDING_MANIFEST);
            clock.advance(Duration.ofMinutes(10));
            awaitCondition("Restore", "back", "Ready", "True", "Reconciled");
            assertThat(Objects.requireNonNull(client.configMaps()
                                    .inNamespace("shop")
                                    .withName("prices")
                                    .get())
                            .getData())
                    .containsEntry("tea", "3");
        }
    }
}

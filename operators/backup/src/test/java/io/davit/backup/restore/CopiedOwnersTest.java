package io.davit.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.crds.backup.Backup;
import io.davit.crds.backup.Restore;
import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelectorBuilder;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.rbac.ClusterRole;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.test.context.ContextConfiguration;

/** A cluster-scoped team owns a namespace and a database in it. */
@OperatorTest
@ContextConfiguration(classes = ClusterRestorerTest.Application.class)
class CopiedOwnersTest {

    private KubernetesClient client;
    private RestoreScenario scenario;
    private ClusterRole team;

    @BeforeEach
    void createTeam(TestCluster cluster, KubernetesClient client) {
        this.client = client;
        scenario = new RestoreScenario(cluster, client);
        team = cluster.apply("""
                apiVersion: rbac.authorization.k8s.io/v1
                kind: ClusterRole
                metadata: {name: %1$s, labels: {team: %1$s}}
                """.formatted(scenario.sourceNamespace));
        Namespace namespace = client.namespaces()
                .withName(scenario.sourceNamespace)
                .edit(each -> {
                    each.addOwnerReference(team);
                    return each;
                });
        createConfigMap("user", createConfigMap("database", team));
        createConfigMap("settings", namespace);
    }

    private ConfigMap createConfigMap(String name, HasMetadata owner) {
        return scenario.cluster.apply("""
                apiVersion: v1
                kind: ConfigMap
                metadata:
                  name: %s
                  ownerReferences: [{apiVersion: %s, kind: %s, name: %s, uid: %s}]
                """.formatted(
                        name,
                        owner.getApiVersion(),
                        owner.getKind(),
                        owner.getMetadata().getName(),
                        owner.getMetadata().getUid()));
    }

    private static List<String> owners(HasMetadata object) {
        return object.getMetadata().getOwnerReferences().stream()
                .map(CopiedOwnersTest::describe)
                .toList();
    }

    private static String describe(OwnerReference owner) {
        return owner.getName() + " " + owner.getUid();
    }

    private static String describe(HasMetadata owner) {
        return owner.getMetadata().getName() + " " + owner.getMetadata().getUid();
    }

    @ParameterizedTest(name = "the run has the team: {0}")
    @ValueSource(booleans = {false, true})
    void aCopyKeepsOnlyTheOwnersThatAreCopied(boolean withTeam) {
        Backup.Source teams = new Backup.Source(
                null,
                true,
                new LabelSelectorBuilder()
                        .addToMatchLabels("team", withTeam ? scenario.sourceNamespace : "none")
                        .build(),
                List.of("clusterroles.rbac.authorization.k8s.io"),
                null,
                null,
                null);
        scenario.backUp(List.of("configmaps"), teams);

        Restore.Status status = scenario.restore("namespaceMapping: {SOURCE: COPY}");

        assertThat(status.failed()).as("%s", status).isZero();
        TestCluster copy = scenario.cluster.in(scenario.targetNamespace);
        Namespace namespace =
                client.namespaces().withName(scenario.targetNamespace).require();
        ConfigMap database = copy.get(ConfigMap.class, "database");
        assertThat(owners(namespace)).isEmpty();
        assertThat(owners(database)).isEmpty();
        assertThat(owners(copy.get(ConfigMap.class, "user"))).containsExactly(describe(database));
        assertThat(owners(copy.get(ConfigMap.class, "settings"))).containsExactly(describe(namespace));
    }

    @Test
    void anObjectThatReturnsToItsNamespaceKeepsItsSurvivingOwner() {
        scenario.backUp(List.of("configmaps"));
        ConfigMap user = scenario.cluster.get(ConfigMap.class, "user");
        scenario.cluster.delete(scenario.cluster.get(ConfigMap.class, "database"));
        scenario.cluster.awaitDeleted(user);

        scenario.restore("");

        assertThat(owners(scenario.cluster.get(ConfigMap.class, "database"))).containsExactly(describe(team));
    }
}

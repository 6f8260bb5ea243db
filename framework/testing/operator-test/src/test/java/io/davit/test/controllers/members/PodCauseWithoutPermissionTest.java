package io.davit.test.controllers.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.await.Await;
import io.davit.generator.crd.CrdGenerator;
import io.davit.operator.runtime.schedule.OperatorClock;
import io.davit.storage.Store;
import io.davit.storage.memory.MemoryStore;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;

/** An operator whose chart predates the permission to list pods. */
@Tag("slow")
class PodCauseWithoutPermissionTest {

    private static final String RBAC = """
            apiVersion: rbac.authorization.k8s.io/v1
            kind: ClusterRole
            metadata: {name: operator}
            rules:
            - {apiGroups: [members.example.com, apps], resources: ["*"], verbs: ["*"]}
            - {apiGroups: [""], resources: [events], verbs: [create, patch]}
            ---
            apiVersion: rbac.authorization.k8s.io/v1
            kind: ClusterRoleBinding
            metadata: {name: operator}
            roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: operator}
            subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: "system:serviceaccount:default:operator"}]
            """;

    @Test
    void keepsItsReasonAndSaysWhatItCannotRead() {
        try (Store store = MemoryStore.create();
                ReleasedCluster cluster = new ReleasedCluster(store)) {
            CrdGenerator.of(List.of(ProblemCausesTest.Plain.class))
                    .forEach(crd -> cluster.client.resource(crd).create());
            cluster.client.resourceList(RBAC).create();
            try (ConfigurableApplicationContext operator = cluster.startAs(
                    "system:serviceaccount:default:operator",
                    beans -> beans.registerBean(ProblemCausesTest.Plain.class))) {
                Quorum quorum = Quorum.of("plain", "a", 1, QuorumTests.BAD_IMAGE);
                Await.atMost(Duration.ofSeconds(60))
                        .ignoreExceptions()
                        .untilAsserted(() -> cluster.client.resource(quorum).serverSideApply());

                Await.atMost(Duration.ofSeconds(60)).untilAsserted(() -> {
                    operator.getBean(OperatorClock.class).advance(Duration.ofSeconds(1));
                    assertThat(cluster.client.raw("/apis/members.example.com/v1/namespaces/default/quorums/a"))
                            .contains(
                                    "\"reason\":\"Progressing\"",
                                    "replicas are available; the operator may not list pods");
                });
            }
        }
    }
}

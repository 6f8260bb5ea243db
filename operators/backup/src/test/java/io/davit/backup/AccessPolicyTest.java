package io.davit.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.await.Await;
import io.davit.crds.Manifests;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The operator reads and writes everything. What its users get from it is no more than they may have without it. */
class AccessPolicyTest {

    private static final String TEAM_MANIFEST_TEMPLATE = """
            apiVersion: v1
            kind: Namespace
            metadata: {name: %1$s}
            ---
            apiVersion: rbac.authorization.k8s.io/v1
            kind: Role
            metadata: {name: all, namespace: %1$s}
            rules: [{apiGroups: ['*'], resources: ['*'], verbs: ['*']}]
            ---
            apiVersion: rbac.authorization.k8s.io/v1
            kind: RoleBinding
            metadata: {name: all, namespace: %1$s}
            roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: all}
            subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: %2$s}]
            """;

    /** May make backups of the team, but see no Secrets. */
    private static final String BACKUP_CREATOR_RBAC = """
            apiVersion: rbac.authorization.k8s.io/v1
            kind: Role
            metadata: {name: backups, namespace: a}
            rules: [{apiGroups: [davit.io], resources: ['*'], verbs: ['*']}]
            ---
            apiVersion: rbac.authorization.k8s.io/v1
            kind: RoleBinding
            metadata: {name: backups, namespace: a}
            roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: backups}
            subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: carl}]
            """;

    /** May create rolebindings. */
    private static final String BINDING_CREATOR_RBAC = """
            apiVersion: rbac.authorization.k8s.io/v1
            kind: Role
            metadata: {name: keeper, namespace: a}
            rules: [{apiGroups: [davit.io, '', rbac.authorization.k8s.io], resources: ['*'], verbs: ['*']}]
            ---
            apiVersion: rbac.authorization.k8s.io/v1
            kind: RoleBinding
            metadata: {name: keeper, namespace: a}
            roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: keeper}
            subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: dora}]
            """;

    /** May read everything and create Backups, but run nothing. */
    private static final String READER_RBAC = """
            apiVersion: rbac.authorization.k8s.io/v1
            kind: ClusterRole
            metadata: {name: reader}
            rules:
            - {apiGroups: ['*'], resources: ['*'], verbs: [list]}
            - {apiGroups: [davit.io], resources: [backups], verbs: [create]}
            ---
            apiVersion: rbac.authorization.k8s.io/v1
            kind: ClusterRoleBinding
            metadata: {name: reader}
            roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: reader}
            subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: erin}]
            """;

    private static TestServer server;
    private static KubernetesClient aliceClient;
    private static KubernetesClient carlClient;

    @BeforeAll
    static void start() throws InterruptedException {
        server = new TestServer("alice", "bob", "carl", "dora", "erin");
        server.create(server.adminClient(), TEAM_MANIFEST_TEMPLATE.formatted("a", "alice"));
        server.create(server.adminClient(), TEAM_MANIFEST_TEMPLATE.formatted("b", "bob"));
        teamNamespaces(24)
                .forEach(name -> server.create(server.adminClient(), TEAM_MANIFEST_TEMPLATE.formatted(name, "alice")));
        server.create(server.adminClient(), BACKUP_CREATOR_RBAC);
        server.create(server.adminClient(), BINDING_CREATOR_RBAC);
        server.create(server.adminClient(), READER_RBAC);
        server.create(server.adminClient(), TEAM_MANIFEST_TEMPLATE.formatted("e", "erin"));
        server.create(server.adminClient(), Manifests.ofAccess(BackupOperators.class));
        aliceClient = server.client("alice");
        carlClient = server.client("carl");
        awaitPoliciesActive();
    }

    @AfterAll
    static void stop() {
        aliceClient.close();
        carlClient.close();
        server.close();
    }

    /** Policies hold a moment after they were made. */
    private static void awaitPoliciesActive() {
        for (String spec :
                new String[] {"Backup {source: b}", "Restore {backup: b/x}", "BackupLocation {s3: {bucket: b}}"}) {
            String[] kindAndSpec = spec.split("(?= )", 2);
            Await.atMost(Duration.ofSeconds(20))
                    .pollInterval(Duration.ofMillis(50))
                    .alias("the policies deny " + spec)
                    .until(() -> !createAndGetDenial(aliceClient, kindAndSpec[0], kindAndSpec[1])
                            .isEmpty());
        }
    }

    /** Why the user may not make such an object in namespace a; empty if it may be made. */
    private static String createAndGetDenial(KubernetesClient user, String kind, String spec) {
        try {
            server.create(user, """
                    apiVersion: davit.io/v1
                    kind: %s
                    metadata: {generateName: test-, namespace: a}
                    spec: %s
                    """.formatted(kind, spec));
            return "";
        } catch (KubernetesClientException e) {
            assertThat(e.getCode()).as(e.getMessage()).isEqualTo(403);
            return String.valueOf(e.getMessage());
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', nullValues = "-", textBlock = """
            Backup         | {source: a}                                                             | -
            Backup         | {source: b}                                                             | permission to list its secrets: b
            Backup         | {sources: [{volume: {claimName: a}}, {volume: {claimName: b}}, {volume: {claimName: c}}]} | -
            Backup         | {sources: [{command: {name: a, image: a, dump: [a]}}, {command: {name: b, image: b, dump: [b]}}]} | -
            Backup         | {sources: [{namespaces: [a]}]}                                          | -
            Backup         | {sources: [{}]}                                                         | -
            Backup         | {sources: [{namespaces: [a, b]}]}                                       | list the secrets of each
            Backup         | {sources: [{cluster: true}]}                                            | list everything
            Backup         | {sources: [{volume: {claimName: data}}]}                                | -
            Backup         | {sources: [{volume: {claimName: data, namespace: b}}]}                  | create pods in its namespace
            Backup         | {sources: [{command: {name: db, image: db, namespace: b, dump: [env]}}]} | create pods and pods/exec
            Backup         | {sources: [{volumes: {}}, {namespaces: [a], excludedNamespaces: ['*'], volumes: {}}]} | -
            Backup         | {sources: [{namespaces: [a], namespaceSelector: {}}]}                   | -
            Backup         | {sources: [{namespaces: [a, 'team-*']}]}                                | all namespaces for a pattern
            Backup         | {sources: [{namespaces: ['?']}]}                                        | all namespaces for a pattern
            Backup         | {sources: [{namespaceSelector: {matchLabels: {team: a}}}]}              | all namespaces for a pattern
            Backup         | {sources: [{namespaces: [], namespaceSelector: {}}]}                    | all namespaces for a pattern
            Backup         | {source: '*'}                                                           | permission to list its secrets
            Backup         | {source: a, hooks: {pre: [{name: a, podSelector: {}, command: [a]}]}}   | -
            Backup         | {source: a, hooks: {pre: [{name: a, namespace: b, podSelector: {}, command: [a]}]}} | running a hook
            Backup         | {source: a, hooks: {post: [{name: a, podSelector: {}, command: [a]}, {name: a, namespace: b, podSelector: {}, command: [a]}]}} | running a hook
            Restore        | {backup: nightly, namespaces: [a]}                                      | -
            Restore        | {backup: nightly}                                                       | specify the namespaces
            Restore        | {backup: b/nightly, namespaces: [b], namespaceMapping: {b: a}}          | list its secrets
            Restore        | {backup: nightly, namespaces: [a], namespaceMapping: {a: b}}            | all permissions there
            Restore        | {backup: nightly, namespaces: [a, b, c]}                                | list its secrets
            Restore        | {backup: nightly, namespaces: [a], conflictPolicy: Update}              | {namespaces: Skip}
            Restore        | {backup: n, namespaces: [a], conflictPolicy: Update, conflictPolicies: {namespaces: Skip}} | -
            BackupLocation | {directory: {path: x}}                                                  | -
            BackupLocation | {s3: {bucket: b, secretRef: {name: s}}}                                 | -
            BackupLocation | {s3: {bucket: b, secretRef: {name: s}, endpoint: 'https://s3.example.com'}} | -
            BackupLocation | {s3: {bucket: b, secretRef: {name: s}, endpoint: 'http://s3.example.com'}} | must begin with https
            BackupLocation | {s3: {bucket: b}}                                                       | own credentials
            BackupLocation | {azure: {account: abc, container: abc, secretRef: {name: s}}}           | -
            BackupLocation | {azure: {account: abc, container: abc, secretRef: {name: s}, endpoint: 'http://a'}} | must begin with https
            BackupLocation | {azure: {account: abc, container: abc}}                                 | own credentials
            BackupLocation | {gcs: {bucket: abc, secretRef: {name: s}}}                              | -
            BackupLocation | {gcs: {bucket: abc, secretRef: {name: s}, endpoint: 'http://a'}}        | must begin with https
            BackupLocation | {gcs: {bucket: abc}}                                                    | own credentials
            BackupLocation | {directory: {path: x}, encryption: {kms: {endpoint: 'unix:///a'}}}      | own credentials
            """)
    void restrictsATeamToItsOwnNamespace(String kind, String spec, @Nullable String rejection) {
        if (rejection == null) {
            assertThat(createAndGetDenial(aliceClient, kind, spec)).isEmpty();
        } else {
            assertThat(createAndGetDenial(aliceClient, kind, spec)).contains(rejection);
        }
        assertThat(createAndGetDenial(server.adminClient(), kind, spec)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', nullValues = "-", textBlock = """
            {sources: [{namespaces: ['team-*'], excludedResources: [volumes]}]}   | -
            {sources: [{namespaceSelector: {}, resources: [secrets]}]}            | -
            {sources: [{cluster: true, excludedResources: [persistentvolumeclaims]}]} | -
            {source: e}                                                           | -
            {source: b}                                                           | excludedResources: [volumes]
            {source: 'e*'}                                                        | create pods
            {sources: [{}]}                                                       | create pods
            {sources: [{namespaces: [b], resources: []}]}                         | create pods
            {sources: [{namespaces: [b], resources: [persistentvolumeclaims]}]}   | create pods
            {sources: [{namespaces: [b], excludedResources: [volumes], volumes: {}}]} | create pods
            {sources: [{cluster: true, namespaces: [e]}]}                         | create pods
            {sources: [{namespaces: [e], volumes: {}}]}                           | -
            {sources: [{namespaces: [e, b], volumes: {}}]}                        | create pods
            {sources: [{volumes: {}}]}                                            | create pods
            {sources: [{namespaces: ['e*'], volumes: {}}]}                        | create pods
            {sources: [{namespaceSelector: {}, volumes: {}}]}                     | create pods
            {sources: [{cluster: true, volumes: {}}]}                             | create pods
            {sources: [{cluster: true, namespaces: [e], volumes: {}}]}            | create pods
            {source: e, hooks: {pre: [{name: a, podSelector: {}, command: [a]}]}} | pods/exec
            """)
    void clusterReaderMayUseNamespacePatternsButNotVolumesOrHooks(String spec, @Nullable String rejection) {
        try (KubernetesClient erin = server.client("erin")) {
            if (rejection == null) {
                assertThat(createAndGetDenial(erin, "Backup", spec)).isEmpty();
            } else {
                assertThat(createAndGetDenial(erin, "Backup", spec)).contains(rejection);
            }
        }
    }

    private static List<String> teamNamespaces(int count) {
        return IntStream.range(0, count).mapToObj(i -> "team-" + i).toList();
    }

    private static String sourcesSpec(List<String> namespaces, String source) {
        return "{sources: %s}"
                .formatted(namespaces.stream().map(source::formatted).toList());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            24 | {namespaces: [%s], excludedResources: [volumes]}                             | secrets of each
            12 | {namespaces: [%s]}                                                           | secrets of each
            24 | {volume: {namespace: %1$s, claimName: a}}, {volume: {namespace: %1$s, claimName: b}} | create pods in
            12 | {command: {namespace: %s, name: db, image: db, dump: [env]}}                 | pods/exec
            """)
    void checksEveryNamespaceOfABackup(int limit, String source, String rejection) {
        assertThat(createAndGetDenial(aliceClient, "Backup", sourcesSpec(teamNamespaces(limit), source)))
                .isEmpty();
        assertThat(createAndGetDenial(aliceClient, "Backup", sourcesSpec(teamNamespaces(limit + 1), source)))
                .contains("at most 24");
        for (int i = 0; i < limit; i++) {
            List<String> namespaces = new ArrayList<>(teamNamespaces(limit));
            namespaces.set(i, "b");
            assertThat(createAndGetDenial(aliceClient, "Backup", sourcesSpec(namespaces, source)))
                    .contains(rejection);
        }
    }

    @Test
    void checksEveryNamespaceOfARestore() {
        String spec = "{backup: nightly, namespaces: %s, namespaceMapping: {%s}}";
        assertThat(createAndGetDenial(aliceClient, "Restore", spec.formatted(teamNamespaces(12), "")))
                .isEmpty();
        assertThat(createAndGetDenial(aliceClient, "Restore", spec.formatted(teamNamespaces(13), "")))
                .contains("at most 12");
        for (int i = 0; i < 12; i++) {
            List<String> namespaces = new ArrayList<>(teamNamespaces(12));
            assertThat(createAndGetDenial(
                            aliceClient, "Restore", spec.formatted(namespaces, namespaces.get(i) + ": b")))
                    .contains("all permissions there");
            namespaces.set(i, "b");
            assertThat(createAndGetDenial(aliceClient, "Restore", spec.formatted(namespaces, "b: a")))
                    .contains("list its secrets");
        }
    }

    /** A copy of one's own may have a RoleBinding to any ClusterRole. */
    @Test
    void deniesARestoreWithPartialPermissions() {
        try (KubernetesClient dora = server.client("dora")) {
            assertThat(createAndGetDenial(dora, "Restore", "{backup: nightly, namespaces: [a]}"))
                    .contains("all permissions there");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Backup         | {source: a}
            Backup         | {sources: [{namespaces: []}]}
            Restore        | {backup: nightly, namespaces: [a]}
            BackupLocation | {directory: {path: x}}
            """)
    void deniesUsersWhoCannotReadSecrets(String kind, String spec) {
        assertThat(createAndGetDenial(carlClient, kind, spec)).contains("secrets");
    }

    @ParameterizedTest
    @CsvSource({"b, a, sourceNamespace", "a, b, scratchNamespace"})
    void drillRequiresThePermissionsOfARestore(String source, String scratch, String field) {
        String spec = "{source: a, drill: {schedule: '@weekly', sourceNamespace: %s, scratchNamespace: %s}}";

        Await.atMost(Duration.ofSeconds(20))
                .untilAsserted(
                        () -> assertThat(createAndGetDenial(aliceClient, "Backup", spec.formatted(source, scratch)))
                                .contains("spec.drill." + field));
        assertThat(createAndGetDenial(
                        aliceClient,
                        "Backup",
                        spec.formatted("a", teamNamespaces(1).iterator().next())))
                .isEmpty();
    }
}

package io.davit.app.explain;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.app.Davit;
import io.davit.test.DavitExtension;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** Explains another framework's resources, whose objects have the status that Kubernetes' controllers would write. */
class ResourceExplainerTest {

    @RegisterExtension
    static final DavitExtension DAVIT = DavitExtension.builder()
            .manifest("/io/davit/app/explain/database-crd.yaml")
            .user("alice")
            .build();

    private static final String NOT_READY =
            "{conditions: [{type: Ready, status: 'False', reason: Progressing, message: 0 of 1 instances}]}";
    private static final String READY = "{conditions: [{type: Ready, status: 'True'}]}";
    private static final String POD_SPEC =
            "spec: {nodeName: n1, containers: [{name: db, image: db, resources: {limits: {memory: 1Gi}}}]}";

    @TempDir
    Path temp;

    private record Run(int exitCode, String output) {

        String firstLine() {
            return output.lines().findFirst().orElseThrow();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            image  | state: {waiting: {reason: ImagePullBackOff, message: no db:17}}                                              | container db waits: ImagePullBackOff, no db:17
            memory | state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 137, reason: OOMKilled}}    | container db was killed because it needs more memory than its limit of 1Gi
            crash  | state: {terminated: {exitCode: 3}}                                                                           | container db fails with exit code 3
            mount  | state: {waiting: {reason: ContainerCreating}}                                                                | its containers cannot be created: FailedMount, no secret tls
            probe  | state: {running: {}}                                                                                         | container db runs, but its probes have not passed
            """)
    void namesThePodsCauseFirst(String name, String state, String cause) throws IOException {
        HasMetadata database = database(name, NOT_READY);
        HasMetadata set = create(database, """
                apiVersion: apps/v1
                kind: StatefulSet
                metadata: {name: %s}
                spec: {selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: db, image: db}]}}}
                """.formatted(name), "{observedGeneration: 1, replicas: 1}");
        HasMetadata pod = create(
                set,
                "{apiVersion: v1, kind: Pod, metadata: {name: %s-0}, %s}".formatted(name, POD_SPEC),
                "{phase: Pending, containerStatuses: [{name: db, ready: false, %s}]}".formatted(state));
        create(null, """
                {apiVersion: v1, kind: Event, metadata: {name: %s}, type: Warning, reason: FailedMount, message: no secret tls,
                 involvedObject: {kind: Pod, namespace: default, uid: '%s'}}""".formatted(name, pod.getMetadata().getUid()), "");

        Run run = explain("admin", "db/" + name);

        assertThat(run.firstLine())
                .isEqualTo("Database default/%s is not ready: Pod default/%s-0: %s", name, name, cause);
        assertThat(run.output())
                .containsPattern("Ready=False: Progressing\n +0 of 1 instances")
                .containsPattern("`- StatefulSet default/%s +0 of 1 replicas are ready\n     `- Pod".formatted(name));
        assertThat(run.exitCode()).isZero();
    }

    @Test
    void prefersTheVolumeToThePodThatWaitsForIt() throws IOException {
        create(null, """
                {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data},
                 spec: {storageClassName: fast, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}""", "");
        create(database("volume", NOT_READY), """
                {apiVersion: v1, kind: Pod, metadata: {name: volume-0},
                 spec: {containers: [{name: db, image: db}], volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]}}""", "");

        assertThat(explain("admin", "databases.example.com/volume").firstLine())
                .endsWith("PersistentVolumeClaim default/data: it is not bound: there is no storage class fast");
    }

    @Test
    void showsAPendingUpdateAndIgnoresAReplacedPod() throws IOException {
        HasMetadata database = database("waiting", """
                {conditions: [{type: Ready, status: 'True'}, {type: Degraded, status: 'False'}, {type: BackedUp, status: Unknown},
                  {type: UpdatePending, status: 'True', reason: Paced, message: "3 of 20 are \\e[2Jupdated"}]}""");
        create(
                database,
                "{apiVersion: v1, kind: Pod, metadata: {name: evicted}, %s}".formatted(POD_SPEC),
                "{phase: Failed, message: evicted}");

        Run run = explain("admin", "database/waiting");

        assertThat(run.firstLine()).isEqualTo("Database default/waiting is ready");
        assertThat(run.output())
                .contains(
                        "UpdatePending=True: Paced",
                        "3 of 20 are  [2Jupdated",
                        "BackedUp=Unknown",
                        "Pod default/evicted")
                .doesNotContain("Degraded", "Ready=True");
    }

    @Test
    void namesTheDependentThatHoldsUpADeletion() throws IOException {
        HasMetadata database = database("leaving", READY);
        HasMetadata child = create(
                database,
                "{apiVersion: v1, kind: ConfigMap, metadata: {name: held, finalizers: [example.com/hold]}}",
                "");
        DAVIT.client().resource(child).delete();
        DAVIT.client()
                .resource(database)
                .withPropagationPolicy(DeletionPropagation.FOREGROUND)
                .delete();

        assertThat(explain("admin", "db/leaving").firstLine())
                .isEqualTo(
                        "Database default/leaving is being deleted: ConfigMap default/held: its deletion waits for the finalizer example.com/hold");
    }

    @Test
    void namesTheObjectThatHoldsUpTheDeletionOfANamespace() throws IOException {
        HasMetadata namespace = DAVIT.client()
                .resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName("old")
                        .endMetadata()
                        .build())
                .create();
        DAVIT.client().resource(DAVIT.client().resource("""
                apiVersion: v1
                kind: ConfigMap
                metadata: {name: held, namespace: old, finalizers: [example.com/hold]}
                """).create()).delete();
        DAVIT.client().resource(namespace).delete();

        assertThat(explain("admin", "ns/old").firstLine())
                .isEqualTo(
                        "Namespace old is being deleted: ConfigMap old/held: its deletion waits for the finalizer example.com/hold");
    }

    @Test
    void saysWhatTheUserMayNotRead() throws IOException {
        DAVIT.client().resourceList("""
                apiVersion: rbac.authorization.k8s.io/v1
                kind: Role
                metadata: {name: alice}
                rules:
                - {apiGroups: [example.com], resources: [databases], verbs: [get]}
                - {apiGroups: [""], resources: [configmaps], verbs: [list]}
                ---
                apiVersion: rbac.authorization.k8s.io/v1
                kind: RoleBinding
                metadata: {name: alice}
                roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: alice}
                subjects: [{kind: User, name: alice}]
                """).create();
        create(database("hidden", READY), "{apiVersion: v1, kind: ConfigMap, metadata: {name: hidden}}", "");

        Run run = explain(
                "alice", "db/hidden", "--save", temp.resolve("hidden.yaml").toString());

        assertThat(run.firstLine()).isEqualTo("Database default/hidden is ready (some objects could not be read)");
        assertThat(run.output())
                .containsPattern("ConfigMap default/hidden +unknown: you lack the permission")
                .contains(
                        "more in namespace default: you lack the permission",
                        "--operator-namespace",
                        "Incomplete: could not read Namespace default, ConfigMap default/hidden");
    }

    @Test
    void pointsOutAServiceWithoutEndpoints() throws IOException {
        create(
                database("cut-off", READY),
                "{apiVersion: v1, kind: Service, metadata: {name: rw}, spec: {selector: {role: primary}, ports: [{port: 1}]}}",
                "");
        String slice = """
                {apiVersion: discovery.k8s.io/v1, kind: EndpointSlice, metadata: {name: rw-%1$s, labels: {kubernetes.io/service-name: rw}},
                 addressType: IPv4, endpoints: [{addresses: [192.0.2.7], conditions: {ready: %1$s}}]}""";
        assertThat(explain("admin", "db/cut-off").firstLine())
                .endsWith("is ready, but Service default/rw: it has no endpoints for the selector role=primary");

        create(null, slice.formatted(false), "");
        assertThat(explain("admin", "db/cut-off").firstLine()).endsWith("none of its endpoints is ready");

        create(null, slice.formatted(true), "");
        assertThat(explain("admin", "db/cut-off").firstLine()).endsWith("cut-off is ready");
    }

    @Test
    void savesNeitherATerminationMessageNorItsQuotations() throws IOException {
        HasMetadata database = database(
                "leaky",
                "{conditions: [{type: Ready, status: 'False', reason: Crashed, message: 'an instance says: cannot log in with hunter2'}]}");
        HasMetadata pod = create(
                database,
                "{apiVersion: v1, kind: Pod, metadata: {name: leaky-0}, %s}".formatted(POD_SPEC),
                "{containerStatuses: [{name: db, state: {running: {}}, lastState: {terminated: {exitCode: 3, message: cannot log in with hunter2 today}}}]}");
        create(null, """
                {apiVersion: v1, kind: Event, metadata: {name: leaky}, type: Warning, reason: Quoted, message: '"in with hunter2..."',
                 involvedObject: {kind: Pod, namespace: default, uid: '%s'}}""".formatted(pod.getMetadata().getUid()), "");
        Path file = temp.resolve("leaky.yaml");

        explain("admin", "db/leaky", "--save", file.toString());

        assertThat(file)
                .content()
                .contains("exitCode: 3", "Crashed", "Quoted", "an instance says")
                .doesNotContain("hunter2");
    }

    @Test
    void savesAFileWithoutSecretValues() throws IOException {
        HasMetadata database = database("saved", NOT_READY);
        create(database, """
                {apiVersion: v1, kind: Secret, stringData: {password: correct-horse, user: database},
                 metadata: {name: saved, annotations: {example.com/copy: '{"password":"former-horse"}', example.com/hash: 5d41402a}}}""", "");
        create(
                null,
                "{apiVersion: v1, kind: ConfigMap, metadata: {name: dsn}, data: {url: 'db://database:correct-horse@host'}}",
                "");
        Path file = temp.resolve("saved.yaml");

        Run run = explain("admin", "db/saved", "--save", file.toString(), "--include", "cm/dsn");

        assertThat(run.output())
                .contains(
                        "Saved 4 objects", "Review before sharing", "copies of Secret values in ConfigMap default/dsn");
        assertThat(file)
                .content()
                .startsWith("# Database default/saved, saved for TestCluster.load")
                .contains(
                        database.getMetadata().getUid(), "0 of 1 instances", "managedFields", "db://database:redacted")
                .doesNotContain("horse", "Y29ycmVjdC1ob3JzZQ", "5d41402a");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            db/none                 | 1 | Database "none" not found in namespace default
            dbs/main                | 1 | the cluster has no resource type "dbs"
            db/                     | 2 | expected TYPE/NAME, not db/
            pods                    | 2 | unknown command "pods"
            db/a --include cm/a     | 2 | --include needs --save
            -n shop pod web         | 2 | options and arguments must follow the subcommand
            pod web                 | 1 | pod "web" not found in namespace default
            """)
    void reportsMistakes(String arguments, int exitCode, String message) throws IOException {
        Run run = explain("admin", arguments.split(" "));

        assertThat(run.output()).contains(message).hasLineCount(1);
        assertThat(run.exitCode()).isEqualTo(exitCode);
    }

    private static HasMetadata database(String name, String status) {
        return create(
                null, "{apiVersion: example.com/v1, kind: Database, metadata: {name: %s}}".formatted(name), status);
    }

    private static HasMetadata create(@Nullable HasMetadata owner, String yaml, String status) {
        KubernetesClient client = DAVIT.client();
        KubernetesSerialization serialization = client.getKubernetesSerialization();
        HasMetadata object = serialization.unmarshal("---\n" + yaml);
        object.getMetadata().setNamespace("default");
        if (owner != null) {
            object.addOwnerReference(owner);
        }
        HasMetadata created = client.resource(object).create();
        return status.isEmpty()
                ? created
                : client.resource(created)
                        .subresource("status")
                        .patch(
                                PatchContext.of(PatchType.JSON_MERGE),
                                serialization.asJson(serialization.unmarshal("status: " + status, Map.class)));
    }

    private Run explain(String user, String... arguments) throws IOException {
        Config config = DAVIT.running().config(user);
        Path kubeconfig = Files.writeString(temp.resolve("kubeconfig"), """
                current-context: test
                contexts: [{name: test, context: {cluster: test, user: test}}]
                clusters: [{name: test, cluster: {server: '%s', certificate-authority-data: %s}}]
                users: [{name: test, user: {token: %s}}]
                """.formatted(
                        DAVIT.running().url(), config.getCaCertData(), config.getOauthToken()));
        String[] all = Stream.of(
                        Stream.of("explain"), Stream.of(arguments), Stream.of("--kubeconfig", kubeconfig.toString()))
                .flatMap(each -> each)
                .toArray(String[]::new);
        StringWriter output = new StringWriter();
        CommandLine davit = Davit.commandLine(all);
        davit.setOut(new PrintWriter(output, true));
        davit.setErr(new PrintWriter(output, true));
        int exitCode = davit.execute(all);
        return new Run(exitCode, output.toString());
    }
}

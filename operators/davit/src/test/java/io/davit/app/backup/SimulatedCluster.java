package io.davit.app.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.app.Davit;
import io.davit.app.server.RunningServer;
import io.davit.app.server.ServerAddresses;
import io.davit.app.up.flags.ControllerNames;
import io.davit.await.Await;
import io.davit.crds.backup.BackupRun;
import io.davit.crds.backup.Restore;
import io.davit.kubelet.KubeletController;
import io.davit.locations.command.PodContainer;
import io.davit.locations.command.RunningCommand;
import io.davit.locations.location.DefaultLocation;
import io.davit.operator.client.ClusterClient;
import io.davit.scheduler.autoscaler.ScaleDownDelays;
import io.davit.storage.compaction.CompactionSchedule;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A cluster with a simulated node and the backup operator. Clusters with the same directory share a location. Each
 * application is a Deployment whose data is the file {@code /data/rows}.
 */
final class SimulatedCluster implements AutoCloseable {

    static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Duration RESTORE_TIMEOUT = Duration.ofMinutes(5);

    /** What a command has returned and printed. */
    record Output(int exitCode, String text) {
        String lastLine() {
            return text.lines().toList().getLast();
        }

        /** Returns the arguments of the command that it ends with, without those that {@link #davitBackup} adds. */
        String nextCommand() {
            return lastLine()
                    .replaceFirst(".*davit backup ", "")
                    .replaceAll(" --(location|key-file|kubeconfig) \\S+", "");
        }
    }

    private final Path directory;
    private final RunningServer server;
    final KubernetesClient client;
    final ClusterClient api;

    SimulatedCluster(Path directory, String name) throws IOException {
        this.directory = directory;
        server = RunningServer.launch(new RunningServer.StartupConfig(
                directory.resolve(name),
                true,
                0,
                null,
                CompactionSchedule.DEFAULT_KEEP,
                ControllerNames.withSimulatedNodes(
                        ControllerNames.availableControllers(),
                        KubeletController.defaultNodes(1),
                        ScaleDownDelays.DEFAULT),
                new DefaultLocation(directory.resolve("backups"), directory.resolve("backup.key")),
                false,
                ServerAddresses.LOOPBACK,
                UnaryOperator.identity(),
                null));
        assertThat(server.awaitReady()).isEmpty();
        client = new KubernetesClientBuilder()
                .withConfig(Config.fromKubeconfig(Files.readString(server.kubeconfig())))
                .build();
        api = ClusterClient.of(client);
    }

    static String pvc(String name) {
        return "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: %s, labels: {case: NS}}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}"
                .formatted(name);
    }

    /** @param stateful whether it mounts the PVC of the same name */
    static String deployment(String name, boolean stateful) {
        return """
                {apiVersion: apps/v1, kind: Deployment, metadata: {name: %1$s, labels: {case: NS}}, spec: {replicas: 1,
                 selector: {matchLabels: {app: %1$s}}, template: {metadata: {labels: {app: %1$s, case: NS}}, spec: {
                  terminationGracePeriodSeconds: 0, volumes: [{name: data, %2$s}],
                  containers: [{name: app, image: app, volumeMounts: [{name: data, mountPath: /data}]}]}}}}
                """.formatted(
                        name, stateful ? "persistentVolumeClaim: {claimName: %s}".formatted(name) : "emptyDir: {}");
    }

    /** Returns a Deployment whose data is in a directory that its pod names directly. */
    static String deploymentOnNfs(String name) {
        return deployment(name, false)
                .replace("emptyDir: {}", "nfs: {server: files.example.com, path: /%s}".formatted(name));
    }

    static String staticPvc(String name) {
        return pvc(name).replace("spec: {", "spec: {storageClassName: '', volumeName: NS-%s, ".formatted(name));
    }

    static String staticPv(String name) {
        return "{apiVersion: v1, kind: PersistentVolume, metadata: {name: NS-%1$s}, spec: {capacity: {storage: 1Mi}, accessModes: [ReadWriteOnce], hostPath: {path: /NS/%1$s}, claimRef: {namespace: NS, name: %1$s}}}"
                .formatted(name);
    }

    /** Returns the source of a dump whose restore command fails unless {@link #letDumpSucceed} allows it. */
    static String failingDumpSource(boolean coversPvc) {
        return dumpSource(coversPvc)
                .replace("'cat >/data/rows'", "'cat >/tmp/dump; cat /tmp/repaired && cat /tmp/dump >/data/rows'");
    }

    void letDumpSucceed(String namespace, boolean succeed) {
        exec(namespace, "db", succeed ? "touch /tmp/repaired" : "rm -f /tmp/repaired");
    }

    /** Installs the Deployment {@code db} with a custom resource as its owner, and its {@code operator} in the namespace {@code NS-system}. */
    void installOperatedDatabase(String namespace) {
        installOperatedDatabase(namespace, deployment("db", true));
    }

    void installOperatedDatabase(String namespace, String deployment) {
        apply(namespace, """
                {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: databases.NS.example.com, labels: {case: NS}},
                 spec: {group: NS.example.com, scope: Namespaced, names: {kind: Database, plural: databases},
                  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}}
                """);
        Await.atMost(TIMEOUT)
                .ignoreExceptions()
                .untilAsserted(() -> apply(
                        namespace,
                        "{apiVersion: NS.example.com/v1, kind: Database, metadata: {name: db, labels: {case: NS}}}"));
        String uid = client.genericKubernetesResources(namespace + ".example.com/v1", "Database")
                .inNamespace(namespace)
                .withName("db")
                .get()
                .getMetadata()
                .getUid();
        apply(
                namespace,
                pvc("db"),
                deployment.replaceFirst(
                        "labels:",
                        "ownerReferences: [{apiVersion: NS.example.com/v1, kind: Database, name: db, uid: %s}], labels:"
                                .formatted(uid)));
        installWithRole(
                namespace, namespace + "-system", "operator", "apiGroups: [NS.example.com], resources: [databases]");
    }

    /** Installs a Deployment in {@code home} that may watch some resources in the namespace. */
    void installWithRole(String namespace, String home, String name, String rule) {
        apply(
                home,
                "{apiVersion: v1, kind: ServiceAccount, metadata: {name: %s, labels: {case: NS}}}".formatted(name),
                deployment(name, false)
                        .replace("terminationGrace", "serviceAccountName: %s, terminationGrace".formatted(name)));
        apply(
                namespace,
                "{apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: %s, labels: {case: NS}}, rules: [{%s, verbs: [watch]}]}"
                        .formatted(name, rule),
                "{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: %1$s, labels: {case: NS}}, roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: %1$s}, subjects: [{kind: ServiceAccount, namespace: %2$s, name: %1$s}]}"
                        .formatted(name, home));
        awaitReady(home, name);
    }

    void awaitReady(String namespace, String name) {
        Await.atMost(TIMEOUT)
                .until(() -> api.get(Deployment.class, namespace, name)
                        .filter(Readiness::isDeploymentReady)
                        .isPresent());
    }

    /** Creates a Restore, and returns its final status. */
    Restore.Status restore(String name, String spec) {
        client.resource(
                        "---\n{apiVersion: davit.io/v1, kind: Restore, metadata: {name: %s, namespace: default}, spec: {%s}}"
                                .formatted(name, spec))
                .create();
        return Objects.requireNonNull(Await.atMost(RESTORE_TIMEOUT)
                .until(
                        () -> api.get(Restore.class, "default", name)
                                .orElseThrow()
                                .getStatus(),
                        status -> status != null && (status.completionTime() != null || status.failure() != null)));
    }

    static String helmRevision(int revision, String status, String values) {
        return "{apiVersion: v1, kind: Secret, type: helm.sh/release.v1, metadata: {name: sh.helm.release.v1.app.v%d, labels: {case: NS, owner: helm, name: app, status: %s}}, stringData: {release: %s}}"
                .formatted(revision, status, values);
    }

    /** Returns a webhook for ConfigMaps whose server never starts. */
    static String unavailableWebhook() {
        return """
                {apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration, metadata: {name: NS, labels: {case: NS}},
                 webhooks: [{name: guard.example.com, admissionReviewVersions: [v1], sideEffects: None, failurePolicy: Fail, timeoutSeconds: 1,
                  clientConfig: {service: {namespace: NS, name: guard}}, objectSelector: {matchLabels: {case: NS}},
                  rules: [{apiGroups: [''], apiVersions: [v1], resources: [configmaps], operations: [CREATE, UPDATE]}]}]}
                """;
    }

    /** Returns the source of a dump of the Deployment {@code db}. Restoring it replaces the data. */
    static String dumpSource(boolean coversPvc) {
        return "{command: {name: rows, namespace: NS, podSelector: {matchLabels: {app: db}}, dump: [cat, /data/rows], restore: [sh, -c, 'cat >/data/rows']%s}}"
                .formatted(coversPvc ? ", claimNames: [db]" : "");
    }

    /** Applies manifests as Helm 4 does: on the server, and without forcing conflicts. {@code NS} is the namespace. */
    void apply(String namespace, String... manifests) {
        Stream.concat(
                        Stream.of("{apiVersion: v1, kind: Namespace, metadata: {name: NS, labels: {case: NS}}}"),
                        Stream.of(manifests))
                .forEach(manifest -> client.resource("---\n" + manifest.replace("NS", namespace))
                        .inNamespace(namespace)
                        .fieldManager("helm")
                        .serverSideApply());
    }

    /** Creates a verified run of the Backup with the namespace's name. Its PVs get the label that its objects have. */
    void backUp(String namespace, String run, String sources) {
        client.persistentVolumes().list().getItems().stream()
                .filter(pv -> pv.getSpec().getClaimRef().getNamespace().equals(namespace))
                .forEach(pv -> client.resource(pv)
                        .patch(
                                PatchContext.of(PatchType.JSON_MERGE),
                                "{\"metadata\": {\"labels\": {\"case\": \"%s\"}}}".formatted(namespace)));
        Await.atMost(TIMEOUT)
                .ignoreExceptions()
                .untilAsserted(() -> client.resource(
                                "---\n{apiVersion: davit.io/v1, kind: Backup, metadata: {name: NS, namespace: default}, spec: {sources: [%s]}}"
                                        .formatted(sources)
                                        .replace("NS", namespace))
                        .serverSideApply());
        String name = namespace + "-" + run;
        client.resource(
                        "---\n{apiVersion: davit.io/v1, kind: BackupRun, metadata: {name: %s, namespace: default}, spec: {backupRef: {name: %s}}}"
                                .formatted(name, namespace))
                .create();
        Await.atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(api.toTree(api.get(BackupRun.class, "default", name)
                                        .orElseThrow())
                                .at("/status/progress")
                                .asText())
                        .startsWith("verified"));
    }

    /**
     * Runs {@code davit backup} against this cluster.
     *
     * @param lines is called with each line before the command goes on
     */
    Output davitBackup(String arguments, Consumer<String> lines) {
        StringWriter text = new StringWriter();
        PrintWriter writer = new PrintWriter(text, true) {
            @Override
            public void println(String line) {
                super.println(line);
                lines.accept(line);
            }
        };
        String[] words = Stream.concat(
                        Stream.of(("backup " + arguments).split(" +", -1)).filter(word -> !word.isEmpty()),
                        Stream.of(
                                "--location=" + directory.resolve("backups/own"),
                                "--key-file=" + directory.resolve("backup.key"),
                                "--kubeconfig=" + server.kubeconfig()))
                .toArray(String[]::new);
        int exitCode = Davit.commandLine("backup").setOut(writer).setErr(writer).execute(words);
        return new Output(exitCode, text.toString());
    }

    /** Returns 0 for a Deployment that does not exist. */
    int replicas(String namespace, String name) {
        return api.get(Deployment.class, namespace, name)
                .map(deployment -> deployment.getSpec().getReplicas())
                .orElse(0);
    }

    /** Scales a Deployment as a GitOps tool would, and waits for its pods. */
    void scale(String namespace, String name, int replicas) {
        client.apps()
                .deployments()
                .inNamespace(namespace)
                .withName(name)
                .patch(
                        new PatchContext.Builder()
                                .withPatchType(PatchType.SERVER_SIDE_APPLY)
                                .withFieldManager("gitops")
                                .withForce(true)
                                .build(),
                        "{\"apiVersion\": \"apps/v1\", \"kind\": \"Deployment\", \"metadata\": {\"name\": \"%s\"}, \"spec\": {\"replicas\": %d}}"
                                .formatted(name, replicas));
        Await.atMost(TIMEOUT).until(() -> pods(namespace, name).size() == replicas);
    }

    List<Pod> pods(String namespace, String name) {
        return client.pods()
                .inNamespace(namespace)
                .withLabel("app", name)
                .list()
                .getItems();
    }

    void write(String namespace, String name, String row) {
        exec(namespace, name, "echo %s >>/data/rows".formatted(row));
    }

    List<String> rows(String namespace, String name) {
        return exec(namespace, name, "touch /data/rows; cat /data/rows").lines().toList();
    }

    String exec(String namespace, String name, String script) {
        Pod pod = Objects.requireNonNull(
                        Await.atMost(TIMEOUT).until(() -> readyPod(namespace, name), Optional::isPresent))
                .orElseThrow();
        PodContainer container = new PodContainer(namespace, pod.getMetadata().getName(), "app");
        try (RunningCommand command = RunningCommand.start(client, container, List.of("sh", "-c", script), false)) {
            return new String(command.output().readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Optional<Pod> readyPod(String namespace, String name) {
        return pods(namespace, name).stream()
                .filter(pod -> Readiness.isPodReady(pod) && !pod.isMarkedForDeletion())
                .findFirst();
    }

    /** Returns the names of the PVs that are bound to, or reserved for, the PVCs of a namespace. */
    List<String> pvs(String namespace) {
        return client.persistentVolumes().list().getItems().stream()
                .filter(pv -> pv.getSpec().getClaimRef().getNamespace().equals(namespace))
                .map(pv -> pv.getMetadata().getName())
                .toList();
    }

    /**
     * Denies the writes of a resource for which a CEL expression is true, until the result is run.
     *
     * @param probe an object whose creation it denies
     */
    Runnable deny(String namespace, String resource, String condition, String probe) {
        String policy = """
                {apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicy, metadata: {name: NS}, spec: {
                 matchConstraints: {resourceRules: [{apiGroups: ['*'], apiVersions: [v1], resources: [%s], operations: [CREATE, UPDATE]}]},
                 validations: [{expression: "!(%s)", message: denied by the test}]}}
                """.formatted(resource, condition);
        String binding =
                "{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicyBinding, metadata: {name: NS}, spec: {policyName: NS, validationActions: [Deny]}}";
        Stream.of(policy, binding)
                .forEach(each ->
                        client.resource("---\n" + each.replace("NS", namespace)).serverSideApply());
        Await.atMost(TIMEOUT).until(() -> isDenied(probe.replace("NS", namespace)));
        return () -> {
            client.resource("---\n" + binding.replace("NS", namespace)).delete();
            Await.atMost(TIMEOUT).until(() -> !isDenied(probe.replace("NS", namespace)));
        };
    }

    private boolean isDenied(String manifest) {
        try {
            client.resource("---\n" + manifest).dryRun().create();
            return false;
        } catch (KubernetesClientException e) {
            return String.valueOf(e.getMessage()).contains("denied by the test");
        }
    }

    @Override
    public void close() {
        client.close();
        server.close();
    }
}

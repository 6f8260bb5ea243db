package io.davit.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.await.Await;
import io.davit.backup.capture.BackupCapture;
import io.davit.backup.content.MissingResources;
import io.davit.backup.content.RunWarnings;
import io.davit.backup.recovery.Recovery;
import io.davit.backup.recovery.RecoveryPlan;
import io.davit.backup.recovery.RecoveryRecord;
import io.davit.backup.recovery.RecoveryRequest;
import io.davit.backup.recovery.RecoveryResult;
import io.davit.backup.recovery.RecoveryScope;
import io.davit.backup.recovery.RestoreRunner;
import io.davit.backup.restore.ClusterRestorer;
import io.davit.crds.backup.Backup;
import io.davit.crds.backup.BackupRun;
import io.davit.crds.backup.Restore;
import io.davit.locations.BackupException;
import io.davit.locations.command.DataMover;
import io.davit.locations.command.ExecPods;
import io.davit.locations.command.HelperPod;
import io.davit.locations.command.HelperPodSpecs;
import io.davit.locations.command.PodUser;
import io.davit.locations.command.RunningCommand;
import io.davit.operator.client.ClusterClient;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;

/** The files of volumes on simulated nodes. */
@OperatorTest
@Timeout(120)
@Tag("slow")
class VolumeFilesTest {

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Application {}

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private static final String APP_POD_MANIFEST = """
            apiVersion: v1
            kind: Pod
            metadata: {name: app}
            spec:
              terminationGracePeriodSeconds: 0
              securityContext: {runAsUser: 1234, fsGroup: 2000, runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
              volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
              containers:
              - name: app
                image: app
                volumeMounts: [{name: data, mountPath: /data}]
                securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
            """;

    private TestCluster cluster;
    private KubernetesClient client;
    private ClusterClient api;
    private String namespace;

    @BeforeEach
    void connect(TestCluster cluster, KubernetesClient client) {
        this.client = client;
        api = ClusterClient.of(client, TIMEOUT);
        namespace = client.resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withGenerateName("files-")
                        .endMetadata()
                        .build())
                .create()
                .getMetadata()
                .getName();
        this.cluster = cluster.in(namespace);
        cluster.awaitIdle();
    }

    private void startApp(String accessMode) throws IOException {
        cluster.apply("""
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {name: data}
                spec: {accessModes: [%s], resources: {requests: {storage: 1Mi}}}
                """.formatted(accessMode));
        startPod();
        execInApp("echo old > /data/file");
    }

    private void startPod() {
        cluster.apply(APP_POD_MANIFEST);
        client.pods().inNamespace(namespace).withName("app").waitUntilReady(1, TimeUnit.MINUTES);
    }

    private void stopPod() {
        client.pods()
                .inNamespace(namespace)
                .withName("app")
                .withTimeout(1, TimeUnit.MINUTES)
                .delete();
    }

    private void enforcePodSecurity(String level) {
        client.namespaces()
                .withName(namespace)
                .edit(each -> each.edit()
                        .editMetadata()
                        .addToLabels("pod-security.kubernetes.io/enforce", level)
                        .endMetadata()
                        .build());
    }

    private Pod getAppPod() {
        return cluster.get(Pod.class, "app");
    }

    private String execInApp(String script) throws IOException {
        return exec(getAppPod(), script);
    }

    private String exec(Pod pod, String script) throws IOException {
        try (RunningCommand running = RunningCommand.start(
                client, ExecPods.resolveContainer(pod, null), List.of("sh", "-c", script), false)) {
            return new String(running.output().readAllBytes(), StandardCharsets.UTF_8).strip();
        }
    }

    private InMemoryRun backUp(Backup.Source... sources) {
        InMemoryRun run = new InMemoryRun();
        run.commit(new BackupCapture(client, api)
                .captureWithoutBackupRun(BackupFixtures.backupOf(sources), run, any -> {})
                .metadata());
        return run;
    }

    private Backup.Source volumeSource() {
        return BackupFixtures.volumeSource(namespace, "data");
    }

    private List<String> restore(InMemoryRun run, String fields) {
        return restore(run, fields, DataMover.DEFAULT);
    }

    private List<String> restore(InMemoryRun run, String fields, DataMover mover) {
        Restore restore = new KubernetesJson().serialization().unmarshal("""
                apiVersion: davit.io/v1
                kind: Restore
                metadata: {name: back, namespace: default}
                spec: {backup: nightly, conflictPolicy: Skip, %s}
                """.formatted(fields), Restore.class);
        return Objects.requireNonNull(new ClusterRestorer(client, api, mover)
                        .restore(restore, run, any -> {})
                        .changes())
                .stream()
                .map(change -> change.action() + " " + change.object() + " " + change.detail())
                .toList();
    }

    private Pod startDataMover(DataMover mover) {
        Pod desired = HelperPodSpecs.buildVolumePod(namespace, "mover", "data", true, getAppPod());
        try (HelperPod pod = new ExecPods(client, "test", null, mover)
                .start(desired, PodUser.of(getAppPod(), "data").orElseThrow(), TIMEOUT)) {
            return cluster.get(Pod.class, pod.container().pod());
        }
    }

    @Test
    void dataMoverPodRunsAsRootOnlyIfAdmissionAllows() throws IOException {
        startApp("ReadWriteOnce");
        DataMover mover = DataMover.of("mover", List.of("registry"), null, List.of("memory=1Gi"));

        enforcePodSecurity("baseline");
        Pod root = startDataMover(mover);
        enforcePodSecurity("restricted");
        Pod restricted = startDataMover(mover);

        Container container = root.getSpec().getContainers().getFirst();
        assertThat(container.getSecurityContext().getRunAsUser()).isZero();
        assertThat(container.getResources().getLimits()).containsEntry("memory", new Quantity("1Gi"));
        assertThat(root.getSpec().getImagePullSecrets()).containsExactly(new LocalObjectReference("registry"));
        assertThat(restricted
                        .getSpec()
                        .getContainers()
                        .getFirst()
                        .getSecurityContext()
                        .getRunAsUser())
                .isEqualTo(1234);
        assertThat(restricted.getSpec().getSecurityContext().getSupplementalGroups())
                .containsExactly(2000L);
        assertThat(restricted.getSpec().getSecurityContext().getFsGroup()).isNull();
    }

    @Test
    void usesLimitRangeDefaultsAndFailsFastOnExceededQuota() throws IOException {
        startApp("ReadWriteOnce");
        cluster.apply("""
                apiVersion: v1
                kind: LimitRange
                metadata: {name: small}
                spec: {limits: [{type: Container, max: {memory: 64Mi}}]}
                """);
        cluster.awaitIdle();

        assertThat(startDataMover(DataMover.DEFAULT)
                        .getSpec()
                        .getContainers()
                        .getFirst()
                        .getResources()
                        .getLimits())
                .containsEntry("memory", new Quantity("64Mi"));

        cluster.apply("""
                apiVersion: v1
                kind: ResourceQuota
                metadata: {name: one}
                spec: {hard: {pods: '1'}}
                """);
        cluster.awaitIdle();

        assertThatThrownBy(() -> backUp(volumeSource()))
                .isInstanceOf(BackupException.class)
                .hasMessageContainingAll("exceeded quota: one", "Allow one more pod");
    }

    @Test
    void backsUpReadWriteOncePodVolumeOnlyWhenUnmounted() throws IOException {
        startApp("ReadWriteOncePod");

        assertThatThrownBy(() -> backUp(volumeSource()))
                .hasMessageContainingAll("ReadWriteOncePod", "pod app", "VolumeSnapshotClass");

        stopPod();
        assertThat(backUp(volumeSource()).paths()).contains("volumes/" + namespace + "/data/data");
    }

    @Test
    void recreateReplacesFilesOnlyAfterThePodHasStopped() throws IOException {
        enforcePodSecurity("restricted");
        startApp("ReadWriteOnce");
        InMemoryRun run = backUp(volumeSource());
        execInApp("echo new > /data/file; echo added > /data/other");

        assertThat(restore(run, "conflictPolicies: {volumes: Recreate}"))
                .singleElement()
                .asString()
                .startsWith("Failed")
                .contains("/app uses PVC data");
        assertThat(execInApp("cat /data/file")).isEqualTo("new");

        stopPod();
        assertThat(restore(run, "conflictPolicies: {volumes: Recreate}"))
                .singleElement()
                .asString()
                .startsWith("Restored");
        startPod();
        assertThat(execInApp("ls /data; cat /data/file")).isEqualTo("file\nold");
    }

    @Test
    void truncatedArchiveFailsRestoreWithoutChangingFiles() throws IOException {
        startApp("ReadWriteOnce");
        InMemoryRun run = backUp(BackupFixtures.namespaceSource(namespace), volumeSource());
        String path = "volumes/" + namespace + "/data/data";
        run.put(path, Arrays.copyOf(run.get(path), run.get(path).length - 1024));
        run.run().metadata().remove("data");
        execInApp("echo new > /data/file");
        stopPod();

        assertThat(restore(run, "resources: [volumes], conflictPolicies: {volumes: Recreate}"))
                .containsExactly("Failed volumes/%s/data its archive is truncated, so the existing files were kept"
                        .formatted(namespace));
        assertThat(restore(run, "namespaceMapping: {%1$s: %1$s-copy}".formatted(namespace)))
                .contains("Failed volumes/%s/data its archive is truncated, so files are missing".formatted(namespace));
        startPod();
        assertThat(execInApp("cat /data/file")).isEqualTo("new");
    }

    @Test
    void noPodStartsOnAVolumeBeforeItsFilesAreRestored() throws IOException {
        startApp("ReadWriteOnce");
        cluster.apply("""
                apiVersion: apps/v1
                kind: StatefulSet
                metadata: {name: other}
                spec:
                  replicas: 0
                  selector: {matchLabels: {app: other}}
                  template: {metadata: {labels: {app: other}}, spec: {containers: [{name: app, image: app}]}}
                """);
        InMemoryRun run = backUp(BackupFixtures.namespaceSource(namespace), volumeSource());
        String copy = namespace + "-copy";
        String mapping = "namespaceMapping: {%s: %s}".formatted(namespace, copy);
        String path = "volumes/" + namespace + "/data/data";
        byte[] archive = run.get(path);
        run.put(path, "no archive ".repeat(100).getBytes(StandardCharsets.UTF_8));

        assertThat(restore(run, mapping))
                .anyMatch(change -> change.startsWith("Held pods/" + copy + "/app it waits until volumes/"))
                .anyMatch(change -> change.startsWith("Created statefulsets.apps/" + copy + "/other"));
        assertThat(client.pods().inNamespace(copy).list().getItems()).isEmpty();

        run.put(path, archive);
        assertThat(restore(run, mapping)).noneMatch(change -> change.startsWith("Failed"));
        assertThat(client.pods().inNamespace(copy).withName("app").get()).isNotNull();
    }

    @Test
    void doesNotCreatePvcReferencedByPendingPod() throws IOException {
        startApp("ReadWriteOnce");
        InMemoryRun run = backUp(BackupFixtures.namespaceSource(namespace), volumeSource());
        stopPod();
        client.persistentVolumeClaims()
                .inNamespace(namespace)
                .withName("data")
                .withTimeout(1, TimeUnit.MINUTES)
                .delete();
        cluster.apply(APP_POD_MANIFEST);

        assertThat(restore(run, ""))
                .anyMatch(change ->
                        change.startsWith("Failed persistentvolumeclaims/") && change.contains("/app uses PVC data"));
        assertThat(client.persistentVolumeClaims()
                        .inNamespace(namespace)
                        .withName("data")
                        .get())
                .isNull();
    }

    @Test
    void appliesPodTemplateButKeepsDataMoverOnVolumeNode() throws IOException {
        startApp("ReadWriteOnce");

        Pod mover = startDataMover(DataMover.DEFAULT.withTemplate("""
                {"podLabels": {"team": "ops"}, "podAnnotations": {"cost": "backup"}, "nodeSelector": {"pool": "other"},
                 "nodeAffinity": {}, "tolerations": [{"key": "pool"}], "priorityClassName": "system-cluster-critical"}"""));

        assertThat(mover.getMetadata().getLabels()).containsEntry("team", "ops");
        assertThat(mover.getMetadata().getAnnotations()).containsEntry("cost", "backup");
        assertThat(mover.getSpec().getPriorityClassName()).isEqualTo("system-cluster-critical");
        assertThat(mover.getSpec().getNodeName())
                .isEqualTo(getAppPod().getSpec().getNodeName());
    }

    @Test
    void fillsAnExistingPvcOnlyIfItIsEmptyAndUnmounted() throws IOException {
        startApp("ReadWriteOnce");
        InMemoryRun run = backUp(volumeSource());
        execInApp("rm /data/file; echo new > /data/.hidden");
        assertThat(restore(run, "")).singleElement().asString().startsWith("Skipped");
        stopPod();
        assertThat(restore(run, ""))
                .singleElement()
                .asString()
                .startsWith("Skipped")
                .contains("/data: Recreate");

        startPod();
        assertThat(execInApp("ls /data; rm /data/.hidden")).isEmpty();
        assertThat(restore(run, ""))
                .singleElement()
                .asString()
                .startsWith("Failed")
                .contains("/app uses PVC data");
        stopPod();
        assertThat(restore(run, "")).singleElement().asString().startsWith("Restored");
        startPod();
        assertThat(execInApp("cat /data/file")).isEqualTo("old");
    }

    @Test
    void restoresVolumesInParallel() throws IOException {
        startApp("ReadWriteOnce");
        stopPod();
        cluster.awaitReady(cluster.apply("""
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {name: logs}
                spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}
                """));
        InMemoryRun run = backUp(volumeSource(), BackupFixtures.volumeSource(namespace, "logs"));
        Set<String> opened = ConcurrentHashMap.newKeySet();
        run.onOpen(archive -> {
            opened.add(archive.path());
            Await.atMost(TIMEOUT).alias("both volumes are being restored").until(() -> opened.size() == 2);
        });
        DataMover defaults = DataMover.DEFAULT;

        assertThat(restore(
                        run,
                        "conflictPolicies: {volumes: Recreate}",
                        new DataMover(null, List.of(), defaults.resources(), defaults.template(), null, 2)))
                .hasSize(2)
                .allMatch(change -> change.startsWith("Restored"));
        assertThat(opened).hasSize(2);
    }

    @Test
    void keepsTheFilesOfAVolumeThatIsTooSmall() throws IOException {
        startApp("ReadWriteOnce");
        InMemoryRun run = backUp(volumeSource());
        String path = "volumes/" + namespace + "/data/data";
        run.put(path, Arrays.copyOf(run.get(path), 3 << 20));
        stopPod();

        assertThat(restore(run, "conflictPolicies: {volumes: Recreate}"))
                .singleElement()
                .asString()
                .startsWith("Failed")
                .contains("2 MiB too small");
    }

    @Test
    void createsNoWorkloadWhoseVolumeTheRunLacksUnlessItIsExcluded() throws IOException {
        startApp("ReadWriteOnce");
        InMemoryRun run = backUp(BackupFixtures.namespaceSource(namespace));
        String volume = "volumes/" + namespace + "/data";
        MissingResources.addToMetadata(run.run().metadata(), new BackupRun.MissingResource(volume, "unreadable"));
        String mapping = "namespaceMapping: {%1$s: %1$s-copy}".formatted(namespace);

        assertThat(restore(run, mapping))
                .anyMatch(change -> change.startsWith("Failed " + volume) && change.contains("excludedResources"))
                .anyMatch(change -> change.startsWith("Held pods/"));
        assertThat(restore(run, mapping + ", excludedResources: [" + volume + "]"))
                .noneMatch(change -> change.startsWith("Failed"))
                .anyMatch(change -> change.startsWith("Created pods/"));
    }

    @Test
    void warnsAboutTheHookAnnotationsOfVelero() throws IOException {
        startApp("ReadWriteOnce");
        cluster.apply(APP_POD_MANIFEST.replace(
                "metadata: {name: app}",
                "metadata: {name: app, annotations: {pre.hook.backup.velero.io/command: sync}}"));

        assertThat(RunWarnings.read(backUp(volumeSource()).run()))
                .anyMatch(warning -> warning.contains("/app has the annotation pre.hook.backup.velero.io/command"));
    }

    @Test
    void recoveryOverwritesOnlyOnRequestAndOnlyOnceAlsoAfterAnInterruption() throws IOException {
        cluster.apply("""
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec:
      terminationGracePeriodSeconds: 0
      containers: [{name: db, image: db, volumeMounts: [{name: data, mountPath: /data}]}]
  volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}]
""");
        execInDatabase("echo old > /data/file");
        InMemoryRun run = backUp(
                BackupFixtures.namespaceSource(namespace),
                BackupFixtures.volumeSource(namespace, "data-db-0"),
                BackupFixtures.commandSource(TestSpecs.commandWithoutPvc(
                        "rows",
                        namespace,
                        new LabelSelector(List.of(), Map.of("app", "db")),
                        List.of("echo", "rows"),
                        List.of("sh", "-c", "cat >> /data/file"))));
        execInDatabase("echo initialized > /data/file");
        RestoreRunner runner = RestoreRunner.inProcess(new ClusterRestorer(client, api), run);

        assertThat(recover(run, runner, false).notRecovered()).hasSize(2);
        assertThat(execInDatabase("cat /data/file")).isEqualTo("initialized");

        assertThatThrownBy(() -> recover(
                        run,
                        (spec, listener) -> {
                            throw new IllegalStateException(
                                    runner.run(spec, listener).progress());
                        },
                        true))
                .hasMessageStartingWith("restored");
        assertThat(cluster.find(Pod.class, "db-0")).isEmpty();
        assertThat(recover(run, runner, false)).matches(RecoveryResult::isComplete);
        execInDatabase("echo later >> /data/file");

        assertThat(recover(run, runner, true).remaining().in(RecoveryPlan.State.RESTORED))
                .hasSize(2);
        assertThat(execInDatabase("cat /data/file")).isEqualTo("old\nrows\nlater");
    }

    private RecoveryResult recover(InMemoryRun run, RestoreRunner runner, boolean overwrite) {
        RecoveryRecord record = new RecoveryRecord(api, run.id().series(), List.of(namespace), List.of(run.id()));
        RecoveryScope scope = RecoveryScope.resolve(
                api,
                run,
                record,
                new RecoveryRequest(
                        List.of(), List.of(), Map.of(), Map.of(), List.of(), List.of(), List.of(), List.of(), false,
                        List.of()));
        Recovery recovery = new Recovery(api, run, scope, record, runner, new Recovery.Listener() {});
        RecoveryPlan plan = recovery.plan();
        return recovery.carryOut(overwrite ? plan.overwriting(plan.existingData()) : plan, null, Duration.ofMinutes(1));
    }

    private String execInDatabase(String script) throws IOException {
        return exec(client.pods().inNamespace(namespace).withName("db-0").waitUntilReady(1, TimeUnit.MINUTES), script);
    }
}

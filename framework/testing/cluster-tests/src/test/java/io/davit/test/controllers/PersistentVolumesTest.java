package io.davit.test.controllers;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.await.Await;
import io.davit.controllers.ControlPlane;
import io.davit.kubelet.KubeletController;
import io.davit.kubelet.simulation.SimulatedRuntime;
import io.davit.kubelet.volumes.LocalVolumeProvisioner;
import io.davit.operator.controller.Controller;
import io.davit.scheduler.Scheduler;
import io.davit.test.DavitExtension;
import io.davit.test.kubectl.KubectlSession;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Provisioning, binding and mounting, with the provisioners for simulated and for real nodes. */
@Tag("e2e")
class PersistentVolumesTest {

    @RegisterExtension
    static final DavitExtension davit = new DavitExtension();

    @TempDir
    static Path folder;

    private static KubectlSession kubectl;
    private static ControlPlane controllers;

    @BeforeAll
    static void start() throws IOException {
        kubectl = KubectlSession.of(davit.running(), folder);
        apply("""
                {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: kept},
                 provisioner: simulated.davit.io/local, reclaimPolicy: Retain}""");
        List<Controller> all = new ArrayList<>(ControlPlane.controllers());
        all.addAll(ControlPlane.workloads());
        all.add(new Scheduler(Scheduler.DEFAULT_SCHEDULER_NAME));
        all.add(KubeletController.withImpersonation(KubeletController.defaultNodes(2), new SimulatedRuntime()));
        all.add(new LocalVolumeProvisioner());
        controllers = ControlPlane.start(davit.running().config("admin"), all);
        run("wait --for=create serviceaccount/default");
    }

    @AfterAll
    static void stop() {
        if (controllers != null) {
            controllers.close();
        }
    }

    private static void apply(String manifest) {
        kubectl.runWithStdin("---\n" + manifest, "apply", "-f", "-").assertSuccess();
    }

    private static String run(String command) {
        return kubectl.run(command.split(" ")).assertSuccess();
    }

    private static void createPvc(String name, String accessMode, String fields) {
        apply("""
                {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: %s},
                 spec: {accessModes: [%s], resources: {requests: {storage: 1Mi}}, %s}}""".formatted(name, accessMode, fields));
    }

    private static void createPod(String name, String node, String volume) {
        apply("""
                {apiVersion: v1, kind: Pod, metadata: {name: %s}, spec: {nodeName: "%s", terminationGracePeriodSeconds: 1,
                 volumes: [{name: v, %s}], containers: [{name: c, image: i, volumeMounts: [{name: v, mountPath: /v}]}]}}""".formatted(name, node, volume));
    }

    private static String pvc(String name) {
        return "persistentVolumeClaim: {claimName: " + name + "}";
    }

    private static void awaitPhase(String object, String phase) {
        run("wait --timeout=60s --for=jsonpath={.status.phase}=" + phase + " " + object);
    }

    private static void awaitWarning(String kind, String name, String message) {
        Await.atMost(Duration.ofSeconds(60))
                .untilAsserted(() -> assertThat(run(
                                "get events -o jsonpath={.items[*].message} --field-selector type=Warning,involvedObject.name="
                                        + name))
                        .contains(message));
        assertThat(run("get " + kind + " " + name + " -o jsonpath={.status.phase}"))
                .isEqualTo("Pending");
    }

    @Test
    void retainedVolumeKeepsItsFilesForTheNextPvcOnly() {
        createPvc("first", "ReadWriteOnce", "storageClassName: kept");
        createPod("writer", "", pvc("first"));
        awaitPhase("pod/writer", "Running");
        run("exec writer -- touch /v/orders");
        String volume = run("get pvc first -o jsonpath={.spec.volumeName}");

        createPvc("second", "ReadWriteOnce", "storageClassName: kept, volumeName: " + volume);
        createPod("copy", "node1", pvc("second"));
        awaitWarning("pod", "copy", "persistentvolumeclaim \"second\" is not bound");
        run("patch pvc second --subresource=status --type=merge -p {\"status\":{\"phase\":\"Bound\"}}");
        run("annotate pod copy sync=now");
        awaitWarning("pod", "copy", "does not refer to persistentvolumeclaim \"second\"");
        run("patch pvc second --subresource=status --type=merge -p {\"status\":{\"phase\":\"Pending\"}}");

        run("delete pod/writer pvc/first");
        awaitPhase("pv/" + volume, "Released");
        run("patch pv " + volume + " -p {\"spec\":{\"claimRef\":null}}");
        awaitPhase("pod/copy", "Running");
        assertThat(run("exec copy -- ls /v")).contains("orders");
    }

    @ParameterizedTest
    @CsvSource({"without-uid, /spec/claimRef/uid", "without-claim, /spec/claimRef"})
    void boundVolumeGetsItsClaimRefBack(String name, String removed) {
        createPvc(name, "ReadWriteOnce", "storageClassName: kept");
        awaitPhase("pvc/" + name, "Bound");
        String volume = run("get pvc " + name + " -o jsonpath={.spec.volumeName}");

        run("patch pv " + volume + " --type=json -p [{\"op\":\"remove\",\"path\":\"" + removed + "\"}]");
        createPod(name, "node1", pvc(name));

        awaitPhase("pod/" + name, "Running");
        assertThat(run("get pv " + volume + " -o jsonpath={.spec.claimRef.uid}"))
                .isEqualTo(run("get pvc " + name + " -o jsonpath={.metadata.uid}"));
    }

    @Test
    void podWaitsForThePhaseOfItsPvcWithoutAWarning() {
        String volume = """
                {apiVersion: v1, kind: PersistentVolume, metadata: {name: late},
                 spec: {accessModes: [ReadWriteOnce], capacity: {storage: %s}, hostPath: {path: /late}}}""";
        apply(volume.formatted("1Ki"));
        awaitPhase("pv/late", "Available");
        createPvc("late", "ReadWriteOnce", "storageClassName: '', volumeName: late");
        run("annotate pvc late pv.kubernetes.io/bind-completed=yes");
        createPod("patient", "", pvc("late"));
        run("wait --timeout=60s --for=jsonpath={.status.nominatedNodeName} pod/patient");
        assertThat(run("get pod patient -o jsonpath={.spec.nodeName}")).isEmpty();

        apply(volume.formatted("1Mi"));
        awaitPhase("pod/patient", "Running");
        assertThat(run("get events -o name --field-selector type=Warning,involvedObject.name=patient"))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"recycled, Recycle", "deleted, Delete"})
    void releasedVolumeSaysThatItsReclaimPolicyHasNoEffect(String name, String policy) {
        apply("""
                {apiVersion: v1, kind: PersistentVolume, metadata: {name: %s},
                 spec: {accessModes: [ReadWriteOnce], capacity: {storage: 1Mi}, hostPath: {path: /data},
                   persistentVolumeReclaimPolicy: %s, claimRef: {namespace: default, name: gone, uid: gone}}}""".formatted(name, policy));

        Await.atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(run("describe pv " + name))
                        .contains("VolumeFailed" + policy, "persistentVolumeReclaimPolicy=" + policy));
    }

    @Test
    void readWriteOncePodAdmitsOnePodAtATime() {
        createPvc("exclusive", "ReadWriteOncePod", "storageClassName: kept");
        createPod("holder", "node1", pvc("exclusive"));
        awaitPhase("pod/holder", "Running");
        createPod("rival", "node1", pvc("exclusive"));
        awaitWarning("pod", "rival", "already in use by another pod");

        run("delete pod holder");
        awaitPhase("pod/rival", "Running");
    }

    @Test
    void nodeMountsOnlyVolumesThatItCanAccess() {
        apply("""
                {apiVersion: v1, kind: PersistentVolume, metadata: {name: pinned},
                 spec: {accessModes: [ReadWriteOnce], capacity: {storage: 1Mi}, local: {path: /mnt/disk}, nodeAffinity: {required:
                  {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node2]}]}]}}}}""");
        createPvc("pinned", "ReadWriteOnce", "storageClassName: '', volumeName: pinned");
        createPod("far", "node1", pvc("pinned"));
        createPod("near", "node2", pvc("pinned"));

        awaitPhase("pod/near", "Running");
        awaitWarning("pod", "far", "does not match the nodeAffinity");
    }

    @ParameterizedTest
    @CsvSource({"scheduled, ''", "placed, node1"})
    void ephemeralVolumeWaitsUntilAForeignPvcOfItsNameIsGone(String pod, String node) {
        createPvc(pod + "-v", "ReadWriteOnce", "storageClassName: kept");
        createPod(pod, node, """
                ephemeral: {volumeClaimTemplate: {spec:
                  {storageClassName: kept, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}}""");
        awaitWarning("pod", pod, "pod is not owner");

        run("delete pvc " + pod + "-v");
        awaitPhase("pod/" + pod, "Running");
    }

    @Test
    void provisionerForRealNodesRefusesWhatItDoesNotApply() {
        try (var _ =
                ControlPlane.start(davit.running().config("admin"), List.of(LocalVolumeProvisioner.forRealNodes()))) {
            String storageClass = """
                    {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: real}, provisioner: davit.io/local-path,
                     volumeBindingMode: WaitForFirstConsumer, mountOptions: [%s]}""";
            apply(storageClass.formatted("noexec"));
            createPvc("plain", "ReadWriteOnce", "storageClassName: real");
            createPvc(
                    "clone",
                    "ReadWriteOnce",
                    "storageClassName: real, dataSource: {kind: PersistentVolumeClaim, name: plain}");
            createPod("plain-user", "", pvc("plain"));
            createPod("clone-user", "", pvc("clone"));
            awaitWarning("pvc", "plain", "mountOptions of StorageClass real");

            apply(storageClass.formatted(""));
            awaitPhase("pod/plain-user", "Running");
            awaitWarning("pvc", "clone", "spec.dataSource");
        }
    }
}

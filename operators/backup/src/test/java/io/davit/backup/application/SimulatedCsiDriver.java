package io.davit.backup.application;

import io.davit.await.Await;
import io.davit.test.TestCluster;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The steps of a CSI driver and its snapshot controller, which a test takes one at a time. */
record SimulatedCsiDriver(Workload workload) {

    static final String STORAGE_CLASS_NAME = "disks";

    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final String SNAPSHOT_API_VERSION = "snapshot.storage.k8s.io/v1";
    private static final PatchContext MERGE_PATCH_CONTEXT = PatchContext.of(PatchType.JSON_MERGE);

    private TestCluster cluster() {
        return workload.cluster();
    }

    private KubernetesClient client() {
        return workload.client();
    }

    void install() {
        Map.of("VolumeSnapshot", "Namespaced", "VolumeSnapshotContent", "Cluster", "VolumeSnapshotClass", "Cluster")
                .forEach((kind, scope) -> client().resource("""
                        apiVersion: apiextensions.k8s.io/v1
                        kind: CustomResourceDefinition
                        metadata:
                          name: %1$s.snapshot.storage.k8s.io
                          annotations: {api-approved.kubernetes.io: 'unapproved, a test'}
                        spec:
                          group: snapshot.storage.k8s.io
                          scope: %3$s
                          names: {plural: %1$s, kind: %2$s}
                          versions:
                          - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}
                        """.formatted(
                                        kind.toLowerCase(Locale.ROOT) + (kind.endsWith("s") ? "es" : "s"), kind, scope))
                        .serverSideApply());
        Await.atMost(TIMEOUT).ignoreExceptions().untilAsserted(() -> {
            list("VolumeSnapshot");
            list("VolumeSnapshotContent");
            cluster().apply("""
                    apiVersion: %s
                    kind: VolumeSnapshotClass
                    metadata: {name: disks}
                    driver: disks.example.com
                    deletionPolicy: Retain
                    """.formatted(SNAPSHOT_API_VERSION));
        });
        addStorageClass(STORAGE_CLASS_NAME, "Delete");
    }

    void addStorageClass(String name, String reclaimPolicy) {
        cluster().apply("""
                apiVersion: storage.k8s.io/v1
                kind: StorageClass
                metadata: {name: %s}
                provisioner: disks.example.com
                reclaimPolicy: %s
                volumeBindingMode: WaitForFirstConsumer
                """.formatted(name, reclaimPolicy));
    }

    /** Creates a PV for a PVC of the test's namespace. */
    void provisionVolume(String pvc, String spec) {
        cluster().apply("""
                apiVersion: v1
                kind: PersistentVolume
                metadata: {name: %1$s-%2$s, annotations: {pv.kubernetes.io/provisioned-by: disks.example.com}}
                spec:
                  {capacity: {storage: 2Mi}, hostPath: {path: /simulated}, claimRef: {namespace: %1$s, name: %2$s}, %3$s}
                """.formatted(cluster().namespace(), pvc, spec));
    }

    List<GenericKubernetesResource> list(String kind) {
        return client().genericKubernetesResources(SNAPSHOT_API_VERSION, kind)
                .inAnyNamespace()
                .list()
                .getItems();
    }

    /** Waits for a VolumeSnapshot, and returns its name. */
    String awaitSnapshot() {
        return Await.atMost(TIMEOUT)
                .until(() -> list("VolumeSnapshot"), all -> !all.isEmpty())
                .getFirst()
                .getMetadata()
                .getName();
    }

    /** Reports a snapshot as taken, but not as ready. */
    void markTaken(String snapshot) {
        cluster().apply("""
                apiVersion: %s
                kind: VolumeSnapshotContent
                metadata: {name: %s}
                spec: {driver: disks.example.com, deletionPolicy: Retain}
                """.formatted(SNAPSHOT_API_VERSION, snapshot));
        setStatus(
                snapshot,
                "\"boundVolumeSnapshotContentName\": \"%s\", \"creationTime\": \"2026-01-01T00:00:00Z\""
                        .formatted(snapshot));
    }

    void markReady(String snapshot) {
        setStatus(snapshot, "\"readyToUse\": true, \"restoreSize\": \"2Mi\"");
    }

    void setStatus(String snapshot, String fields) {
        client().genericKubernetesResources(SNAPSHOT_API_VERSION, "VolumeSnapshot")
                .inNamespace(cluster().namespace())
                .withName(snapshot)
                .patch(MERGE_PATCH_CONTEXT, "{\"status\": {%s}}".formatted(fields));
    }

    /** Waits until the scheduler has selected a node for the first consumer of a PVC. */
    PersistentVolumeClaim awaitConsumer(String pvc) {
        return Await.atMost(TIMEOUT)
                .until(
                        () -> cluster().find(PersistentVolumeClaim.class, pvc),
                        found ->
                                found.filter(each -> selectedNode(each) != null).isPresent())
                .orElseThrow();
    }

    private static @Nullable String selectedNode(PersistentVolumeClaim pvc) {
        return pvc.getMetadata().getAnnotations().get("volume.kubernetes.io/selected-node");
    }

    /**
     * Provisions a clone whose only file has this content. Only a pod can write to a simulated volume, so the PV is
     * bound to a PVC of the driver's until that is done.
     */
    void provisionClone(PersistentVolumeClaim clone, String content) {
        String spec = "storageClassName: disks, accessModes: [ReadWriteOnce]";
        String volume = cluster().namespace() + "-driver";
        provisionVolume("driver", spec);
        workload.createPvcAndStartPod("driver", "", spec + ", volumeName: " + volume);
        workload.exec("driver", "echo %s > /data/file".formatted(content));
        for (HasMetadata used :
                List.of(cluster().get(Pod.class, "driver"), cluster().get(PersistentVolumeClaim.class, "driver"))) {
            cluster().delete(used);
            cluster().awaitDeleted(used);
        }
        client().persistentVolumes()
                .withName(volume)
                .patch(
                        MERGE_PATCH_CONTEXT,
                        "{\"spec\": {\"claimRef\": {\"name\": \"%s\", \"uid\": null}}}"
                                .formatted(clone.getMetadata().getName()));
    }
}

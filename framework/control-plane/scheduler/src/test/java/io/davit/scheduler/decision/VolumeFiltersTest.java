package io.davit.scheduler.decision;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.scheduler.cluster.PodInfo;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.storage.CSIDriver;
import io.fabric8.kubernetes.api.model.storage.CSINode;
import io.fabric8.kubernetes.api.model.storage.CSIStorageCapacity;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import org.junit.jupiter.api.Test;

class VolumeFiltersTest {

    private static final String PVC_VOLUME_SPEC = "volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]";

    private final ClusterFixture clusterFixture = new ClusterFixture();

    private void addPvc(String metadata, String spec) {
        addPvc("ReadWriteOnce", metadata, spec);
    }

    private void addPvc(String mode, String metadata, String spec) {
        clusterFixture.add(PersistentVolumeClaim.class, """
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {name: data, namespace: default%s}
                spec: {accessModes: [%s], resources: {requests: {storage: 1Gi}}%s}
                """.formatted(metadata, mode, spec));
    }

    private void addBoundPvc() {
        addPvc(", annotations: {pv.kubernetes.io/bind-completed: \"yes\"}", ", volumeName: disk");
    }

    private void addVolume(String labels, String spec) {
        clusterFixture.add(PersistentVolume.class, """
                apiVersion: v1
                kind: PersistentVolume
                metadata: {name: disk, labels: {%s}}
                spec: {accessModes: [ReadWriteOnce], capacity: {storage: 2Gi}%s}
                """.formatted(labels, spec));
    }

    private void addStorageClass(String provisioner) {
        clusterFixture.add(StorageClass.class, """
                apiVersion: storage.k8s.io/v1
                kind: StorageClass
                metadata: {name: late}
                provisioner: %s
                volumeBindingMode: WaitForFirstConsumer
                """.formatted(provisioner));
    }

    private static String nodeAffinityYaml(String name) {
        return ", nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname,"
                + " operator: In, values: [" + name + "]}]}]}}";
    }

    private void assertUnschedulable(String text) {
        assertThat(clusterFixture.schedule(clusterFixture.newPod("", PVC_VOLUME_SPEC)))
                .isInstanceOfSatisfying(
                        Decision.Unschedulable.class,
                        decision -> assertThat(decision.message())
                                .startsWith("0/" + clusterFixture.nodes.size() + " nodes are available: " + text));
    }

    @Test
    void aMissingOrUnboundPvcMakesThePodUnschedulable() {
        clusterFixture.addNode("a");
        assertUnschedulable("persistentvolumeclaim \"data\" not found. not found");

        addPvc("", "");
        assertUnschedulable("pod has unbound immediate PersistentVolumeClaims. not found");
    }

    @Test
    void reportsThatPvcIsBeingDeleted() {
        clusterFixture.addNode("a");
        addPvc(", deletionTimestamp: \"2026-01-01T00:00:00Z\"", "");

        assertUnschedulable("persistentvolumeclaim \"data\" is being deleted. not found");
    }

    @Test
    void waitsForPvcOfEphemeralVolume() {
        clusterFixture.addNode("a");
        PodInfo pod =
                clusterFixture.newPod("", "volumes: [{name: scratch, ephemeral: {volumeClaimTemplate: {spec: {}}}}]");

        assertThat(clusterFixture.schedule(pod))
                .isEqualTo(new Decision.Unschedulable(
                        "0/1 nodes are available: waiting for ephemeral volume controller to create the"
                                + " persistentvolumeclaim \"" + pod.name() + "-scratch\". not found"));
    }

    @Test
    void honorsVolumeNodeAffinity() {
        clusterFixture.addNode("a");
        addBoundPvc();
        assertUnschedulable("1 node(s) unavailable due to one or more pvc(s) bound to non-existent pv(s).");

        addVolume("", nodeAffinityYaml("b"));
        assertUnschedulable("1 node(s) didn't match PersistentVolume's node affinity.");
        clusterFixture.addNode("b");
        assertThat(clusterFixture.schedule(clusterFixture.newPod("", PVC_VOLUME_SPEC)))
                .isEqualTo(new Decision.NodeSelected("b"));
    }

    @Test
    void honorsVolumeZones() {
        clusterFixture.addNode("a", "", ", topology.kubernetes.io/zone: one");
        addBoundPvc();
        addVolume("topology.kubernetes.io/zone: two", "");

        assertUnschedulable("1 node(s) had no available volume zone.");
        clusterFixture.addNode("b", "", ", topology.kubernetes.io/zone: two");
        assertThat(clusterFixture.schedule(clusterFixture.newPod("", PVC_VOLUME_SPEC)))
                .isEqualTo(new Decision.NodeSelected("b"));
    }

    @Test
    void selectsNodesWhereVolumesCanBind() {
        clusterFixture.addNode("a");
        clusterFixture.addNode("b");
        addPvc("", ", storageClassName: late");
        addStorageClass("kubernetes.io/no-provisioner");
        assertUnschedulable("2 node(s) didn't find available persistent volumes to bind.");

        addVolume("", ", storageClassName: late" + nodeAffinityYaml("b"));
        assertThat(clusterFixture.schedule(clusterFixture.newPod("", PVC_VOLUME_SPEC)))
                .isEqualTo(new Decision.NodeSelected("b"));
    }

    @Test
    void honorsStorageCapacity() {
        clusterFixture.addNode("a");
        addPvc("", ", storageClassName: late");
        addStorageClass("disks.example.com");
        assertThat(clusterFixture.schedule(clusterFixture.newPod("", PVC_VOLUME_SPEC)))
                .isEqualTo(new Decision.NodeSelected("a"));

        clusterFixture.add(CSIDriver.class, """
                apiVersion: storage.k8s.io/v1
                kind: CSIDriver
                metadata: {name: disks.example.com}
                spec: {storageCapacity: true}
                """);
        clusterFixture.add(CSIStorageCapacity.class, """
                apiVersion: storage.k8s.io/v1
                kind: CSIStorageCapacity
                metadata: {name: here, namespace: default}
                storageClassName: late
                nodeTopology: {}
                capacity: 100Mi
                """);
        assertUnschedulable("1 node(s) did not have enough free storage.");
    }

    @Test
    void keepsTheSelectedNodeDuringProvisioning() {
        clusterFixture.addNode("a");
        clusterFixture.addNode("b");
        addPvc(", annotations: {volume.kubernetes.io/selected-node: b}", ", storageClassName: late");
        addStorageClass("disks.example.com");

        assertThat(clusterFixture.schedule(clusterFixture.newPod("", PVC_VOLUME_SPEC)))
                .isEqualTo(new Decision.NodeSelected("b"));
    }

    @Test
    void honorsAttachLimits() {
        clusterFixture
                .addNode("a")
                .addPod(clusterFixture.newPod("", PVC_VOLUME_SPEC.replace("claimName: data", "claimName: other")));
        addBoundPvc();
        addVolume("", ", csi: {driver: disks.example.com, volumeHandle: one}");
        clusterFixture.add(PersistentVolumeClaim.class, """
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {name: other, namespace: default, annotations: {pv.kubernetes.io/bind-completed: "yes"}}
                spec: {accessModes: [ReadWriteOnce], volumeName: other}
                """);
        clusterFixture.add(PersistentVolume.class, """
                apiVersion: v1
                kind: PersistentVolume
                metadata: {name: other}
                spec: {csi: {driver: disks.example.com, volumeHandle: two}}
                """);
        assertThat(clusterFixture.schedule(clusterFixture.newPod("", PVC_VOLUME_SPEC)))
                .isEqualTo(new Decision.NodeSelected("a"));

        clusterFixture.add(CSINode.class, """
                apiVersion: storage.k8s.io/v1
                kind: CSINode
                metadata: {name: a}
                spec: {drivers: [{name: disks.example.com, nodeID: a, allocatable: {count: 1}}]}
                """);
        assertUnschedulable("1 node(s) exceed max volume count.");
    }

    @Test
    void rejectsSecondPodUsingReadWriteOncePodPvc() {
        addPvc("ReadWriteOncePod", ", annotations: {pv.kubernetes.io/bind-completed: \"yes\"}", ", volumeName: disk");
        addVolume("", "");
        clusterFixture.addNode("a").addPod(clusterFixture.newPod("", PVC_VOLUME_SPEC));
        clusterFixture.addNode("b");

        assertUnschedulable("2 node(s) unavailable due to PersistentVolumeClaim with ReadWriteOncePod access mode"
                + " already in-use by another pod.");
        assertThat(clusterFixture.schedule(clusterFixture.newPod("", PVC_VOLUME_SPEC + "\npriority: 1")))
                .as("taking the other one away helps, on its node alone")
                .isInstanceOfSatisfying(
                        Decision.Preempting.class,
                        decision -> assertThat(decision.node()).isEqualTo("a"));
    }

    @Test
    void doesNotShareWritableDisks() {
        String disk = "volumes: [{name: d, gcePersistentDisk: {pdName: one, readOnly: %s}}]";
        clusterFixture.addNode("a").addPod(clusterFixture.newPod("", disk.formatted(true)));

        assertThat(clusterFixture.schedule(clusterFixture.newPod("", disk.formatted(true))))
                .isEqualTo(new Decision.NodeSelected("a"));
        assertThat(clusterFixture.schedule(clusterFixture.newPod("", disk.formatted(false))))
                .isInstanceOfSatisfying(
                        Decision.Unschedulable.class,
                        decision -> assertThat(decision.message())
                                .startsWith("0/1 nodes are available: 1 node(s) had no available disk."));
    }

    @Test
    void ignoresVolumeReservedForAnEarlierPvcOfTheSameName() {
        clusterFixture.addNode("a");
        addPvc(", uid: new", ", storageClassName: late");
        addStorageClass("kubernetes.io/no-provisioner");
        addVolume("", ", storageClassName: late, claimRef: {namespace: default, name: data, uid: old}");

        assertUnschedulable("1 node(s) didn't find available persistent volumes to bind.");
    }

    @Test
    void rejectsPvcThatNamesTheVolumeOfAnother() {
        clusterFixture.addNode("a");
        addBoundPvc();
        addVolume("", ", claimRef: {namespace: production, name: data}");

        assertUnschedulable(
                "the claimRef of persistentvolume \"disk\" does not refer to persistentvolumeclaim \"data\"");
    }
}

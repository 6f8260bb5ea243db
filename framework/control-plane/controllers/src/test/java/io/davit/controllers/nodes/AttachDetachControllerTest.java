package io.davit.controllers.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.davit.controllers.ControlPlane;
import io.davit.operator.runtime.schedule.OperatorClock;
import io.davit.test.DavitExtension;
import io.davit.test.RunningDavit;
import io.fabric8.kubernetes.api.model.AttachedVolume;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.storage.VolumeAttachment;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(DavitExtension.class)
class AttachDetachControllerTest {

    private final OperatorClock clock = new OperatorClock(Clock.systemUTC());
    private KubernetesClient client;
    private ControlPlane controllers;

    @BeforeEach
    void start(RunningDavit davit) {
        client = davit.client();
        controllers = ControlPlane.start(davit.config("admin"), List.of(new AttachDetachController()), clock);
    }

    @AfterEach
    void stop() {
        controllers.close();
    }

    @Test
    void attachesAVolumeAndDetachesItAfterUnmount() {
        HasMetadata node = createNode("a");
        createVolume("data", "disks.example.com", "ReadWriteOnce");
        HasMetadata pod = createPod("first", "a", "data");

        VolumeAttachment attachment = awaitAttachment("data");
        assertThat(attachment.getMetadata().getName())
                .isEqualTo("csi-6e18a8c67b546264106884be0ab1c5c960f6f63329c9a9b2e6436411033461c0");
        assertThat(volumesAttachedTo("a")).isEmpty();
        patchStatus(attachment, "{'attachError': {'message': 'quota exceeded'}}");
        awaitEvent("first", "AttachVolume.Attach failed for volume \"data\" : quota exceeded");
        patchStatus(attachment, "{'attached': true, 'attachError': null}");
        awaitEvent("first", "AttachVolume.Attach succeeded");
        assertThat(volumesAttachedTo("a")).containsExactly("kubernetes.io/csi/disks.example.com^data");

        patchStatus(node, "{'volumesInUse': ['kubernetes.io/csi/disks.example.com^data']}");
        createNode("b");
        createPod("second", "b", "data");
        awaitEvent("second", "Multi-Attach error");
        patchStatus(pod, "{'phase': 'Succeeded'}");
        awaitIdle();
        clock.advance(Duration.ofHours(1));
        awaitIdle();
        assertThat(attachedNodeNames("data")).as("a ready node is never forced").containsExactly("a");

        patchStatus(node, "{'volumesInUse': null}");
        eventually().untilAsserted(() -> assertThat(attachedNodeNames("data")).containsExactly("b"));
        assertThat(volumesAttachedTo("a")).isEmpty();
    }

    @Test
    void forceDetachesFromNotReadyNodeAfterSixMinutes() {
        HasMetadata node = createNode("c");
        createVolume("stuck", "disks.example.com", "ReadWriteOnce");
        HasMetadata pod = createPod("stuck", "c", "stuck");
        awaitAttachment("stuck");
        patchStatus(
                node,
                "{'volumesInUse': ['kubernetes.io/csi/disks.example.com^stuck'], 'conditions': [{'type': 'Ready', 'status': 'Unknown'}]}");
        awaitIdle();
        patchStatus(pod, "{'phase': 'Failed'}");
        awaitIdle();
        assertThat(attachedNodeNames("stuck")).containsExactly("c");

        eventually().untilAsserted(() -> {
            clock.advance(Duration.ofMinutes(6));
            assertThat(attachedNodeNames("stuck")).isEmpty();
        });
    }

    @Test
    void attachesRwxVolumeToEachNodeIfAttachRequired() {
        client.resource(
                        "apiVersion: storage.k8s.io/v1\nkind: CSIDriver\nmetadata: {name: nfs}\nspec: {attachRequired: false}")
                .create();
        createVolume("plain", "nfs", "ReadWriteMany");
        createVolume("shared", "disks.example.com", "ReadWriteMany");
        awaitIdle();
        for (String name : List.of("d", "e")) {
            createNode(name);
            createPod("plain-" + name, name, "plain");
            createPod("shared-" + name, name, "shared");
        }

        eventually().untilAsserted(() -> assertThat(attachedNodeNames("shared")).containsExactlyInAnyOrder("d", "e"));
        assertThat(attachedNodeNames("plain")).isEmpty();
    }

    @Test
    void keepsAttachmentsOfDeletedNodeUntilPodsTerminate() {
        HasMetadata node = createNode("lost");
        createVolume("orphan", "disks.example.com", "ReadWriteOnce");
        HasMetadata pod = createPod("orphan", "lost", "orphan");
        awaitAttachment("orphan");
        client.resource(node).delete();
        awaitIdle();
        assertThat(attachedNodeNames("orphan")).containsExactly("lost");

        patchStatus(pod, "{'phase': 'Succeeded'}");

        eventually().untilAsserted(() -> assertThat(attachedNodeNames("orphan")).isEmpty());
    }

    private HasMetadata createNode(String name) {
        return client.resource("""
                apiVersion: v1
                kind: Node
                metadata: {name: %s, annotations: {volumes.kubernetes.io/controller-managed-attach-detach: "true"}}
                status: {conditions: [{type: Ready, status: "True"}]}
                """.formatted(name)).create();
    }

    private void createVolume(String name, String driver, String mode) {
        HasMetadata claim = client.resource("""
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {name: %1$s, namespace: default}
                spec: {volumeName: %1$s, accessModes: [%2$s], resources: {requests: {storage: 1Gi}}}
                """.formatted(name, mode)).create();
        client.resource("""
                apiVersion: v1
                kind: PersistentVolume
                metadata: {name: %1$s}
                spec:
                  accessModes: [%2$s]
                  capacity: {storage: 1Gi}
                  csi: {driver: %3$s, volumeHandle: %1$s}
                  claimRef: {namespace: default, name: %1$s, uid: %4$s}
                """.formatted(name, mode, driver, claim.getMetadata().getUid()))
                .create();
    }

    private HasMetadata createPod(String name, String node, String claim) {
        return client.resource("""
                apiVersion: v1
                kind: Pod
                metadata: {name: %s, namespace: default}
                spec:
                  nodeName: %s
                  containers: [{name: c, image: i}]
                  volumes: [{name: data, persistentVolumeClaim: {claimName: %s}}]
                """.formatted(name, node, claim)).create();
    }

    private void patchStatus(HasMetadata object, String json) {
        client.resource(object)
                .subresource("status")
                .patch(PatchContext.of(PatchType.JSON_MERGE), ("{'status': " + json + "}").replace('\'', '"'));
    }

    private List<VolumeAttachment> attachments(String volume) {
        return client.storage().v1().volumeAttachments().list().getItems().stream()
                .filter(each -> volume.equals(each.getSpec().getSource().getPersistentVolumeName()))
                .toList();
    }

    private VolumeAttachment awaitAttachment(String volume) {
        return eventually()
                .until(() -> attachments(volume), attachments -> !attachments.isEmpty())
                .getFirst();
    }

    private List<String> attachedNodeNames(String volume) {
        return attachments(volume).stream()
                .map(each -> each.getSpec().getNodeName())
                .toList();
    }

    private List<String> volumesAttachedTo(String node) {
        return client.nodes().withName(node).get().getStatus().getVolumesAttached().stream()
                .map(AttachedVolume::getName)
                .toList();
    }

    private void awaitEvent(String pod, String message) {
        eventually()
                .untilAsserted(() -> assertThat(client.v1()
                                .events()
                                .withField("involvedObject.name", pod)
                                .list()
                                .getItems())
                        .extracting(Event::getMessage)
                        .anyMatch(each -> each.startsWith(message)));
    }

    private void awaitIdle() {
        eventually().during(Duration.ofMillis(200)).until(controllers::isIdle);
    }

    private static ConditionFactory eventually() {
        return await().atMost(Duration.ofMinutes(1)).pollInterval(Duration.ofMillis(20));
    }
}

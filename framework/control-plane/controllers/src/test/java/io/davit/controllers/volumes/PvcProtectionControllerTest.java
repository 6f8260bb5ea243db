package io.davit.controllers.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.controllers.ControlPlane;
import io.davit.controllers.resources.MetadataInformers;
import io.davit.test.DavitExtension;
import io.davit.test.RunningDavit;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(DavitExtension.class)
@Tag("e2e")
class PvcProtectionControllerTest {

    private static final String PVC_YAML = """
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {name: data, namespace: default}
            spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
            """;
    private static final String POD_YAML = """
            apiVersion: v1
            kind: Pod
            metadata: {name: user, namespace: default}
            spec:
              nodeName: somewhere
              terminationGracePeriodSeconds: 0
              containers: [{name: c, image: i}]
              volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
            """;

    /** No other controller runs, so nobody else learns of pods for it. */
    @Test
    void removesTheFinalizerOnceNoPodUsesThePvc(RunningDavit davit) {
        KubernetesClient client = davit.client();
        PersistentVolumeClaim claim =
                (PersistentVolumeClaim) client.resource(PVC_YAML).create();
        Pod pod = (Pod) client.resource(POD_YAML).create();
        try (ControlPlane ignored = ControlPlane.start(
                davit.config("admin"), List.of(new PvcProtectionController(new MetadataInformers())))) {
            client.resource(claim).delete();
            assertThat(client.resource(claim).get().getMetadata().getFinalizers())
                    .containsExactly("kubernetes.io/pvc-protection");

            client.resource(pod).withGracePeriod(0).delete();

            client.resource(claim).waitUntilCondition(Objects::isNull, 30, TimeUnit.SECONDS);
            assertThat(client.resource(claim).get()).isNull();
        }
    }

    /** As a pod that is deleted in the foreground. */
    @Test
    void releasesEphemeralPvcOfPodHeldByFinalizer(RunningDavit davit) {
        KubernetesClient client = davit.client();
        Pod pod = (Pod) client.resource(
                        POD_YAML.replace("name: user,", "name: waiting, finalizers: [example.com/claims],")
                                .replace(
                                        "persistentVolumeClaim: {claimName: data}",
                                        "ephemeral: {volumeClaimTemplate: {spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}}"))
                .create();
        String owner = "ownerReferences: [{apiVersion: v1, kind: Pod, name: waiting, controller: true, uid: %s}]"
                .formatted(pod.getMetadata().getUid());
        PersistentVolumeClaim claim =
                (PersistentVolumeClaim) client.resource(PVC_YAML.replace("name: data", "name: waiting-data, " + owner))
                        .create();
        try (ControlPlane ignored = ControlPlane.start(
                davit.config("admin"), List.of(new PvcProtectionController(new MetadataInformers())))) {
            client.resource(claim).delete();
            client.resource(pod).withGracePeriod(0).delete();

            client.resource(claim).waitUntilCondition(Objects::isNull, 30, TimeUnit.SECONDS);
            assertThat(client.resource(claim).get()).isNull();
            assertThat(client.resource(pod).get()).isNotNull();
        }
    }
}

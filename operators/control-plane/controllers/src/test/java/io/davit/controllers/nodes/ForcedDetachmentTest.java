package io.davit.controllers.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.await.Await;
import io.davit.controllers.ControlPlane;
import io.davit.test.DavitExtension;
import io.davit.test.RunningDavit;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(DavitExtension.class)
class ForcedDetachmentTest {

    private static final String CLAIM = """
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {name: data, namespace: default}
            spec: {volumeName: disk, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
            """;
    private static final String POD = """
            apiVersion: v1
            kind: Pod
            metadata: {name: user, namespace: default}
            spec:
              nodeName: lost
              containers: [{name: c, image: i}]
              volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
            """;
    private static final String ATTACHMENT = """
            apiVersion: storage.k8s.io/v1
            kind: VolumeAttachment
            metadata: {name: disk-of-lost}
            spec: {attacher: disks.example.com, nodeName: lost, source: {persistentVolumeName: disk}}
            """;

    @Test
    void aLostNodeKeepsVolumesUntilTheirPodsHaveEnded(RunningDavit davit) throws InterruptedException {
        KubernetesClient client = davit.client();
        client.resource(CLAIM).create();
        client.resource(POD).create();
        HasMetadata attachment = client.resource(ATTACHMENT).create();
        try (ControlPlane controllers = ControlPlane.start(davit.config("admin"), List.of(new ForcedDetachment()))) {
            Await.atMost(Duration.ofMinutes(1)).until(controllers::isQuiet);
            assertThat(client.resource(attachment).get()).isNotNull();

            client.pods()
                    .inNamespace("default")
                    .withName("user")
                    .subresource("status")
                    .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"status\": {\"phase\": \"Succeeded\"}}");

            client.resource(attachment).waitUntilCondition(Objects::isNull, 30, TimeUnit.SECONDS);
            assertThat(client.resource(attachment).get()).isNull();
        }
    }
}

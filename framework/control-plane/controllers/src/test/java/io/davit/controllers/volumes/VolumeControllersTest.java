package io.davit.controllers.volumes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.davit.controllers.ControlPlane;
import io.davit.operator.runtime.schedule.OperatorClock;
import io.davit.test.DavitExtension;
import io.davit.test.RunningDavit;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.storage.VolumeAttributesClass;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@Tag("slow")
@ExtendWith(DavitExtension.class)
class VolumeControllersTest {

    private final OperatorClock clock = new OperatorClock(Clock.systemUTC());
    private KubernetesClient client;
    private ControlPlane controllers;

    @BeforeEach
    void start(RunningDavit davit) {
        client = davit.client();
        controllers = ControlPlane.start(
                davit.config("admin"), List.of(new VacProtectionController(), new ExpandController()), clock);
    }

    @AfterEach
    void stop() {
        controllers.close();
    }

    @Test
    void keepsVolumeAttributesClassReferencedByPvOrPvc() {
        HasMetadata volume = client.resource("""
                apiVersion: v1
                kind: PersistentVolume
                metadata: {name: disk}
                spec:
                  accessModes: [ReadWriteOnce]
                  capacity: {storage: 1Gi}
                  csi: {driver: disks.example.com, volumeHandle: disk}
                  volumeAttributesClassName: gold
                """).create();
        HasMetadata claim = createPvc("modified");
        patchStatus(claim, "{'currentVolumeAttributesClassName': 'silver'}");
        eventually().during(Duration.ofMillis(200)).until(controllers::isIdle);
        for (String name : List.of("gold", "silver", "unused")) {
            client.resource(client.resource("""
                    apiVersion: storage.k8s.io/v1
                    kind: VolumeAttributesClass
                    metadata: {name: %s}
                    driverName: disks.example.com
                    parameters: {iops: "500"}
                    """.formatted(name)).create()).delete();
        }
        awaitClasses("gold", "silver");

        patchStatus(claim, "{'currentVolumeAttributesClassName': null}");
        awaitClasses("gold");

        client.resource(volume)
                .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\": {\"volumeAttributesClassName\": \"other\"}}");
        awaitClasses();
    }

    @Test
    void recordsExternalExpandingEventForUndersizedPvc() {
        patchStatus(createPvc("enough"), "{'phase': 'Bound', 'capacity': {'storage': '2048Mi'}}");
        patchStatus(createPvc("small"), "{'phase': 'Bound', 'capacity': {'storage': '1Gi'}}");

        eventually()
                .untilAsserted(() -> assertThat(client.v1()
                                .events()
                                .withField("reason", "ExternalExpanding")
                                .list()
                                .getItems())
                        .extracting((Event event) -> event.getInvolvedObject().getName())
                        .containsExactly("small"));
    }

    private HasMetadata createPvc(String name) {
        return client.resource("""
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {name: %s, namespace: default}
                spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 2Gi}}}
                """.formatted(name)).create();
    }

    private void patchStatus(HasMetadata object, String json) {
        client.resource(object)
                .subresource("status")
                .patch(PatchContext.of(PatchType.JSON_MERGE), ("{'status': " + json + "}").replace('\'', '"'));
    }

    private void awaitClasses(String... names) {
        eventually()
                .untilAsserted(() -> assertThat(client.resources(VolumeAttributesClass.class)
                                .list()
                                .getItems())
                        .extracting(each -> each.getMetadata().getName())
                        .containsExactly(names));
    }

    private static ConditionFactory eventually() {
        return await().atMost(Duration.ofMinutes(1)).pollInterval(Duration.ofMillis(20));
    }
}

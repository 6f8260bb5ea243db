package io.davit.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.backup.content.DataPath;
import io.davit.crds.backup.Backup;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VolumeGuardTest {

    private static final KubernetesSerialization YAML = new KubernetesSerialization();

    @ParameterizedTest
    @CsvSource({"/data/own, davit/data", "/data/nested/own, davit/nested", "/data/scratch/own, ''", "/database, ''"})
    void findsThePvcOfTheInnermostMount(String directory, String pvc) {
        Pod pod = YAML.unmarshal("""
                metadata: {name: operator, namespace: davit}
                spec:
                  volumes:
                  - {name: a, persistentVolumeClaim: {claimName: data}}
                  - {name: b, persistentVolumeClaim: {claimName: nested}}
                  - {name: c, emptyDir: {}}
                  containers:
                  - volumeMounts: [{name: b, mountPath: /data/nested/}, {name: a, mountPath: /data}, {name: c, mountPath: /data/scratch}]
                """, Pod.class);

        assertThat(String.join(
                        " ",
                        VolumeGuard.pvcsHolding(Path.of(directory), pod).stream()
                                .map(DataPath::qualifiedName)
                                .toList()))
                .isEqualTo(pvc);
    }

    /** The policy's spec was last written in 2025, and its labels in 2027. */
    @ParameterizedTest
    @CsvSource({
        "the policy has never changed, 1, 2024, 1, true",
        "the policy is newer, 2, 2024, 1, false",
        "the Backup is newer, 2, 2026, 1, true",
        "the Backup was just edited, 2, 2024, 2, true"
    })
    void trustsOnlySpecsThatTheCurrentPolicyHasAdmitted(
            String description, int policyGeneration, int created, long generation, boolean checked) {
        ObjectMeta policy = YAML.unmarshal("""
                generation: %d
                managedFields:
                - {time: "2025-01-01T00:00:00Z", fieldsV1: {"f:spec": {}}}
                - {time: "2027-01-01T00:00:00Z", fieldsV1: {"f:metadata": {}}}
                """.formatted(policyGeneration), ObjectMeta.class);
        Backup backup = new Backup();
        backup.getMetadata().setCreationTimestamp(created + "-01-01T00:00:00Z");
        backup.getMetadata().setGeneration(generation);

        assertThat(VolumeGuard.hasChecked(policy, backup, Instant.parse("2028-01-01T00:00:00Z")))
                .as(description)
                .isEqualTo(checked);
    }
}

package io.davit.operator.runtime.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReadinessTest {

    private static final KubernetesSerialization SERIALIZATION = new KubernetesSerialization();

    private static String notReadyReason(String apiVersion, String kind, String spec, String status) {
        HasMetadata object =
                SERIALIZATION.unmarshal("apiVersion: %s\nkind: %s\nmetadata: {name: a}\nspec: {%s}\nstatus: {%s}"
                        .formatted(apiVersion, kind, spec, status));
        return Readiness.notReadyReason(object).orElse("ready");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            type: RollingUpdate           | 1 | 1 of 3 replicas are updated
            type: RollingUpdate           | 3 | ready
            type: OnDelete                | 0 | ready
            rollingUpdate: {partition: 2} | 0 | 0 of 1 replicas are updated
            rollingUpdate: {partition: 2} | 1 | ready
            rollingUpdate: {partition: 5} | 0 | ready
            """)
    void honorsStatefulSetPartitionAndUpdateStrategy(String strategy, int updated, String expected) {
        assertThat(notReadyReason(
                        "apps/v1",
                        "StatefulSet",
                        "replicas: 3, updateStrategy: {" + strategy + "}",
                        "readyReplicas: 3, currentRevision: a, updateRevision: b, updatedReplicas: " + updated))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Deployment | replicas: 2, updatedReplicas: 1, availableReplicas: 2                    | 1 old replicas are still running
            Deployment | replicas: 1, updatedReplicas: 1                                          | 0 of 1 replicas are available
            Deployment | replicas: 1, updatedReplicas: 1, availableReplicas: 1                    | ready
            ReplicaSet | replicas: 1                                                              | 0 of 1 replicas are available
            ReplicaSet | availableReplicas: 1                                                     | ready
            DaemonSet  | desiredNumberScheduled: 2, updatedNumberScheduled: 2, numberAvailable: 1 | 1 of 2 pods are available
            DaemonSet  | desiredNumberScheduled: 2, updatedNumberScheduled: 1, numberAvailable: 2 | 1 of 2 pods are updated
            DaemonSet  | desiredNumberScheduled: 2, updatedNumberScheduled: 2, numberAvailable: 2 | ready
            """)
    void reportsWorkloadReadyWhenAllPodsAreUpdatedAndAvailable(String kind, String status, String expected) {
        assertThat(notReadyReason("apps/v1", kind, "", status)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"1, the kubelet has not observed the latest generation", "2, ready", "null, ready"})
    void reportsPodReadyOnlyForItsLatestGeneration(String observed, String expected) {
        HasMetadata pod = SERIALIZATION.unmarshal("""
                apiVersion: v1
                kind: Pod
                metadata: {name: a, generation: 2}
                status: {phase: Running, conditions: [{type: Ready, status: 'True', observedGeneration: %s}]}
                """.formatted(observed));

        assertThat(Readiness.notReadyReason(pod).orElse("ready")).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"True, ready", "False, it is not established"})
    void reportsCrdReadyWhenEstablished(String established, String expected) {
        assertThat(notReadyReason(
                        "apiextensions.k8s.io/v1",
                        "CustomResourceDefinition",
                        "",
                        "conditions: [{type: Established, status: '" + established + "'}]"))
                .isEqualTo(expected);
    }
}

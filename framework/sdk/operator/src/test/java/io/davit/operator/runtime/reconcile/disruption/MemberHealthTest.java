package io.davit.operator.runtime.reconcile.disruption;

import static io.davit.operator.runtime.reconcile.TestObjects.object;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemberHealthTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # kind      | fields                                                                          | ready by its rules | health
        Pod         | spec: {}, status: {phase: Running, conditions: [{type: Ready, status: 'True'}]} | false | DEGRADED
        Pod         | spec: {}, status: {phase: Running}                                              | false | DOWN
        Pod         | spec: {restartPolicy: Always}, status: {phase: Failed}                          | true  | FAILED
        Pod         | spec: {restartPolicy: Always}, status: {phase: Succeeded}                       | true  | FAILED
        Pod         | spec: {restartPolicy: Never}, status: {phase: Succeeded}                        | true  | READY
        Pod         | metadata: {deletionTimestamp: '2026-01-01T00:00:00Z'}                           | true  | TERMINATING
        StatefulSet | spec: {replicas: 2}, status: {replicas: 2, readyReplicas: 2}                    | true  | READY
        StatefulSet | spec: {replicas: 1}, status: {replicas: 2, readyReplicas: 2}                    | true  | DEGRADED
        StatefulSet | spec: {replicas: 1}                                                             | false | DOWN
        Deployment  | status: {readyReplicas: 1}                                                      | false | DEGRADED
        Deployment  | status: {readyReplicas: 0}                                                      | false | DOWN
        DaemonSet   | status: {numberReady: 1}                                                        | false | DEGRADED
        DaemonSet   | spec: {}                                                                        | false | DOWN
        """)
    void memberIsDownOnlyWithoutAReadyPod(String kind, String fields, boolean ready, Member.Health expected) {
        Class<? extends HasMetadata> type = switch (kind) {
            case "Pod" -> Pod.class;
            case "StatefulSet" -> StatefulSet.class;
            case "Deployment" -> Deployment.class;
            default -> DaemonSet.class;
        };

        assertThat(MemberHealth.of(object(type, "a", fields), ready)).isEqualTo(expected);
    }
}

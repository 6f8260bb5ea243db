package io.davit.hpa.decision;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PodRequestsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {}                    | null                                                                     | 6000
            {}                    | {containerStatuses: [{name: app, resources: {}}]}                        | 6000
            {}                    | {containerStatuses: [{name: app, resources: {requests: {cpu: 1}}}]}      | 3000
            {}                    | {containerStatuses: [{name: app, resources: {requests: {cpu: 8}}}]}      | 10000
            {}                    | {initContainerStatuses: [{name: log, resources: {requests: {cpu: 1}}}]}  | 5000
            {requests: {cpu: 16}} | {}                                                                       | 16000
            {requests: {cpu: 16}} | {resources: {requests: {cpu: 7}}}                                        | 7000
            """)
    void usesTheRequestsThatAPodHasDuringAResize(String ofPod, String status, long expected)
            throws Metrics.MissingException {
        Pod pod = new KubernetesSerialization().unmarshal("""
                apiVersion: v1
                kind: Pod
                metadata: {name: web}
                spec:
                  resources: %s
                  containers: [{name: app, resources: {requests: {cpu: 4}}}]
                  initContainers: [{name: log, restartPolicy: Always, resources: {requests: {cpu: 2}}}]
                status: %s
                """.formatted(ofPod, status), Pod.class);

        assertThat(PodRequests.calculate(List.of(pod), "cpu", null)).containsEntry("web", expected);
    }
}

package io.davit.operator.runtime.reconcile.step;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.runtime.reconcile.TestObjects;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplacedPodsTest {

    /** Each pod is written as its controller's kind and name, its phase, and the minute of its creation. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ReplicaSet web-1 Failed 1      | ReplicaSet web-1 Running 1  | true
            ReplicaSet web-1 Failed 1      | ReplicaSet web-2 Pending 2  | true
            ReplicaSet web-1 Succeeded 1   | ReplicaSet web-1 Running 2  | true
            ReplicaSet web-1 Terminating 1 | ReplicaSet web-1 Running 2  | true
            Job import-1 Failed 1          | Job import-1 Running 2      | true
            ReplicaSet web-1 Failed 2      | ReplicaSet web-1 Running 1  | false
            ReplicaSet web-1 Failed 1      | ReplicaSet web-1 Failed 2   | false
            ReplicaSet web-1 Failed 1      | ReplicaSet api-1 Running 2  | false
            ReplicaSet web-1 Pending 1     | ReplicaSet web-1 Running 2  | false
            Job import-1 Failed 1          | Job import-2 Running 2      | false
            StatefulSet db-1 Failed 1      | StatefulSet db-1 Running 2  | false
            """)
    void podIsReplacedOnceItsControllerHasCreatedASuccessor(String first, String second, boolean replaced) {
        List<Pod> pods = Stream.of(first, second).map(ReplacedPodsTest::pod).toList();

        assertThat(ReplacedPods.removeFrom(pods)).isEqualTo(replaced ? pods.subList(1, 2) : pods);
    }

    private static Pod pod(String description) {
        List<String> words = List.of(description.split(" ", -1));
        String controller = words.get(1);
        return TestObjects.object(Pod.class, "pod", """
                metadata: {creationTimestamp: '2026-01-01T00:0%s:00Z', deletionTimestamp: %s, labels: {pod-template-hash: '%s'},
                  ownerReferences: [{kind: %s, name: %s, uid: %5$s, controller: true}]},
                spec: {restartPolicy: Always}, status: {phase: %s}""".formatted(
                        words.get(3),
                        words.contains("Terminating") ? "'2026-01-02T00:00:00Z'" : "null",
                        controller.substring(controller.length() - 1),
                        words.get(0),
                        controller,
                        words.get(2).replace("Terminating", "Running")));
    }
}

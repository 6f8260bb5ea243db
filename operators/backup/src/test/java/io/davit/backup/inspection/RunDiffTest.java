package io.davit.backup.inspection;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.backup.InMemoryRun;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RunDiffTest {

    private static InMemoryRun runWithDeployment(int revision, int replicas) {
        InMemoryRun run = new InMemoryRun();
        run.add("objects/apps/v1/deployments/shop/web", """
                {"metadata":{"generation":%1$d,"resourceVersion":"%1$d","managedFields":[%1$d]},"spec":{"replicas":%2$d}}""".formatted(revision, replicas)
                .getBytes(StandardCharsets.UTF_8));
        return run;
    }

    @Test
    void reportsOnlyUserChanges() {
        List<String> lines = new ArrayList<>();

        RunDiff.diff(runWithDeployment(1, 2), runWithDeployment(2, 2), lines::add);
        RunDiff.diff(runWithDeployment(2, 2), runWithDeployment(3, 4), lines::add);

        assertThat(lines).containsExactly("~ deployments.apps/shop/web: spec.replicas (4, was 2)");
    }
}

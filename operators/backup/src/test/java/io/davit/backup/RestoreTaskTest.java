package io.davit.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.crds.backup.Restore;
import io.davit.crds.backup.Restore.Change;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.repository.run.RunId;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RestoreTaskTest {

    private static final Change DATABASE_RESTORED_CHANGE = new Change("commands/shop/database", "Restored", null, null);

    private static Restore.Status statusWithChanges(@Nullable List<Change> changes) {
        return new Restore.Status("works", "nightly-1", null, null, null, null, null, changes);
    }

    private static Restore parseRestore(String spec, String status) {
        return new KubernetesJson().serialization().unmarshal("""
                apiVersion: davit.io/v1
                kind: Restore
                metadata: {name: back, namespace: shop}
                spec: {%s}
                status: {%s}
                """.formatted(spec, status), Restore.class);
    }

    @Test
    void preservesCompletedCommandsAcrossAttempts() {
        Restore.Status before = statusWithChanges(
                List.of(new Change("secrets/shop/a", "Created", null, null), DATABASE_RESTORED_CHANGE));
        Change skipped = new Change(DATABASE_RESTORED_CHANGE.object(), "Skipped", "it is in use", null);
        Change failed = new Change(DATABASE_RESTORED_CHANGE.object(), "Failed", "no disk", null);
        Change other = new Change("secrets/shop/b", "Created", null, null);

        assertThat(RestoreTask.mergePreviousAttempts(before, statusWithChanges(null))
                        .changes())
                .containsExactly(DATABASE_RESTORED_CHANGE);
        assertThat(RestoreTask.mergePreviousAttempts(before, statusWithChanges(List.of(skipped, other)))
                        .changes())
                .containsExactly(DATABASE_RESTORED_CHANGE, other);
        assertThat(RestoreTask.mergePreviousAttempts(before, statusWithChanges(List.of(failed)))
                        .changes())
                .containsExactly(failed);
        assertThat(RestoreTask.mergePreviousAttempts(null, statusWithChanges(null))
                        .changes())
                .isNull();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            backup: nightly, run: monday |              | shop/nightly | monday
            backup: nightly              | run: tuesday | shop/nightly | tuesday
            backup: farm/daily, run: one |              | farm/daily   | one
            """)
    void resolvesSelectedRunFromSpecOrStatus(String spec, String status, String series, String run) {
        assertThat(RestoreTask.selectedRun(parseRestore(spec, status == null ? "" : status)))
                .contains(new RunId(series, run));
    }

    @Test
    void selectsNoRunWithoutSpecOrStatusRun() {
        assertThat(RestoreTask.selectedRun(parseRestore("backup: nightly", ""))).isEmpty();
    }
}

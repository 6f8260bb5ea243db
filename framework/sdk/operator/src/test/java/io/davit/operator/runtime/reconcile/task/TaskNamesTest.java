package io.davit.operator.runtime.reconcile.task;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.runtime.api.StatusManagers;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TaskNamesTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # type          | status  | reason    | message                  | applied by | with a count | task
        BackupSucceeded | True    | Succeeded | The task has completed   | sites      | false        | backup
        BackupSucceeded | True    | Succeeded | The task has completed   |            | false        | backup
        BackupSucceeded | True    | Succeeded | The task has completed   | other      | false        |
        BackupSucceeded | True    | Succeeded | All is well              | sites      | false        |
        BackupSucceeded | Unknown | Running   |                          | sites      | false        | backup
        BackupSucceeded | Unknown | Pending   | Soon                     | sites      | false        |
        BackupSucceeded | False   | Pending   |                          | sites      | false        |
        BackupSucceeded | False   | Broken    | [failed attempts: 1] bad | sites      | false        | backup
        BackupSucceeded | False   | Broken    | bad                      | sites      | true         | backup
        BackupSucceeded | False   | Broken    | bad                      | sites      | false        |
        Succeeded       | True    | Succeeded | The task has completed   | sites      | false        |
        """)
    void tellsTheOperatorsTasksFromReportedConditions(
            String type,
            String status,
            String reason,
            @Nullable String message,
            @Nullable String manager,
            boolean counted,
            @Nullable String task) {
        List<Condition> conditions = List.of(
                new Condition(null, message, null, reason, status, type),
                new Condition(null, "", null, "Error:0", "False", counted ? "BackupAttemptFailed" : "Ready"));
        StatusManagers managers = manager == null
                ? StatusManagers.NONE
                : new StatusManagers(Map.of(manager, Set.of("k:{\"type\":\"%s\"}".formatted(type))));

        assertThat(TaskNames.recorded("sites", conditions, managers))
                .isEqualTo(Stream.ofNullable(task).toList());
    }
}

package io.davit.backup;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("e2e")
class AlertNamespaceTest {

    @ParameterizedTest
    @ValueSource(strings = {"namespace=\"shop\"", "namespace=\"davit\", exported_namespace=\"shop\""})
    void namesTheNamespaceOfTheBackupWhetherOrNotLabelsAreHonored(String labels, @TempDir Path directory)
            throws Exception {
        Files.writeString(
                directory.resolve("rules.yaml"),
                "groups:\n" + Files.readString(Path.of("src/main/chart/files/alerts/backup.yaml")));

        AlertReplay.runPromtool(
                Files.writeString(directory.resolve("test.yaml"), """
rule_files: [rules.yaml]
tests:
- interval: 1m
  input_series: [{series: 'davit_backup_unacknowledged_loss{%s, backup="nightly"}', values: 1 1}]
  alert_rule_test:
  - alertname: BackupDataLost
    eval_time: 1m
    exp_alerts:
    - exp_labels: {%s, backup: nightly, severity: critical}
      exp_annotations:
        runbook_url: ${guide}/backup-monitoring.md#acknowledge-a-loss
        summary: Runs of the backup shop/nightly have disappeared or are damaged.
        description: kubectl describe backups.davit.io -n shop nightly shows how to acknowledge this.
""".formatted(labels, labels.replace("=", ": "))));
    }
}

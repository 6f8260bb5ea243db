package io.davit.app.backup;

import io.davit.app.cli.TextTable;
import io.davit.repository.run.Run;
import io.davit.repository.run.Verification;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

/** Runs of backups as a table for people. */
final class RunTable {

    private static final List<String> HEAD =
            List.of("BACKUP", "RUN", "STARTED", "ENTRIES", "SIZE", "STORED", "VERIFIED");

    private RunTable() {}

    static String of(List<Run> runs) {
        List<List<String>> rows = new ArrayList<>(List.of(HEAD));
        runs.forEach(run -> rows.add(row(run)));
        return TextTable.aligned(rows);
    }

    private static List<String> row(Run run) {
        return List.of(
                run.id().series(),
                run.id().name(),
                run.started().truncatedTo(ChronoUnit.SECONDS).toString(),
                Long.toString(run.entries()),
                TextTable.size(run.bytes()),
                TextTable.size(run.storedBytes()),
                run.verification().map(RunTable::result).orElse("not tried") + (run.isPartial() ? " (partial)" : ""));
    }

    private static String result(Verification verification) {
        return verification.passed() ? "yes" : "no";
    }
}

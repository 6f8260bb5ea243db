package io.davit.app.backup;

import io.davit.app.cli.TextTable;
import io.davit.repository.run.Run;
import io.davit.repository.run.Verification;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

/** Formats backup runs as a text table. */
public final class RunTable {

    private static final List<String> HEADER =
            List.of("BACKUP", "RUN", "STARTED", "ENTRIES", "SIZE", "STORED", "VERIFIED");

    private RunTable() {}

    static String render(List<Run> runs) {
        List<List<String>> rows = new ArrayList<>(List.of(HEADER));
        runs.forEach(run -> rows.add(toRow(run)));
        return format(rows, runs);
    }

    /** Formats a header and a row for each run. If several clusters wrote the runs, a last column names them. */
    public static String format(List<List<String>> rows, List<Run> runs) {
        if (runs.stream().map(Run::cluster).distinct().count() < 2) {
            return TextTable.format(rows);
        }
        List<List<String>> extended = new ArrayList<>();
        for (int i = 0; i < rows.size(); i++) {
            List<String> row = new ArrayList<>(rows.get(i));
            row.add(i == 0 ? "CLUSTER" : runs.get(i - 1).cluster().orElse("unknown"));
            extended.add(row);
        }
        return TextTable.format(extended);
    }

    private static List<String> toRow(Run run) {
        return List.of(
                run.id().series(),
                run.id().name(),
                run.started().truncatedTo(ChronoUnit.SECONDS).toString(),
                Long.toString(run.entryCount()),
                TextTable.formatSize(run.bytes()),
                TextTable.formatSize(run.storedBytes()),
                run.verification().map(RunTable::formatVerification).orElse("not verified")
                        + (run.isPartial() ? " (partial)" : ""));
    }

    private static String formatVerification(Verification verification) {
        return verification.passed() ? "yes" : "no";
    }
}

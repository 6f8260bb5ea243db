package io.davit.app.backup;

import io.davit.app.cli.ProgressBar;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import picocli.CommandLine.ExitCode;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** Prints the steps, the progress bar, the warnings and the result of a BackupRun from its status. */
final class RunReporter implements AutoCloseable {

    private final PrintWriter out;
    private final PrintWriter err;
    private final ProgressBar progressBar;
    private String lastProgressMessage = "";

    RunReporter(PrintWriter out, PrintWriter err) {
        this.out = out;
        this.err = err;
        this.progressBar = new ProgressBar(err);
    }

    /** Returns the exit code once the run has ended. */
    OptionalInt reportAndGetExitCode(JsonNode status) {
        String step = status.path("progress")
                .asString(findCondition(status, "Ready").path("message").asString(""));
        if (!step.isEmpty() && !step.equals(lastProgressMessage)) {
            print(out, step);
            lastProgressMessage = step;
        }
        showTransferProgress(status.path("transfer"));
        JsonNode verified = findCondition(status, "Verified");
        String result = verified.path("status").asString("Unknown");
        boolean exported = status.has("completionTime") && !status.has("verification"); // Git exports are not verified
        if (result.equals("Unknown") && !exported) {
            return OptionalInt.empty();
        }
        List<String> warnings =
                status.path("warnings").valueStream().map(JsonNode::asString).toList();
        warningLines(warnings, status.path("warningCount").asLong(0)).forEach(line -> print(err, "Warning: " + line));
        List<String> missing = status.path("missing")
                .valueStream()
                .map(each -> each.path("resource").asString("") + ": "
                        + each.path("cause").asString(""))
                .toList();
        warningLines(missing, 0).forEach(line -> print(err, "Missing " + line));
        if (!result.equals("Unknown")) {
            print(out, verified.path("message").asString(""));
        }
        return OptionalInt.of(result.equals("False") || !missing.isEmpty() ? ExitCode.SOFTWARE : ExitCode.OK);
    }

    /**
     * Returns a line for each warning, and one for those that were only counted. Control characters are replaced,
     * because warnings quote file names and the output of hooks.
     */
    static List<String> warningLines(List<String> warnings, long count) {
        List<String> lines = new ArrayList<>();
        warnings.forEach(warning -> lines.add(warning.replaceAll("\\p{Cc}", " ")));
        if (count > warnings.size()) {
            lines.add("%d more warnings were not recorded".formatted(count - warnings.size()));
        }
        return lines;
    }

    private void showTransferProgress(JsonNode transfer) {
        if (!transfer.isObject()) {
            progressBar.clear();
            return;
        }
        progressBar.update(
                transfer.path("bytesDone").asLong(0),
                transfer.hasNonNull("totalBytes") ? transfer.path("totalBytes").asLong() : null,
                transfer.path("estimatedCompletionTime")
                        .stringValueOpt()
                        .map(Instant::parse)
                        .orElse(null));
    }

    private static JsonNode findCondition(JsonNode status, String type) {
        for (JsonNode condition : status.path("conditions")) {
            if (condition.path("type").asString("").equals(type)) {
                return condition;
            }
        }
        return MissingNode.getInstance();
    }

    private void print(PrintWriter stream, String line) {
        progressBar.clear();
        stream.println(line);
        stream.flush();
    }

    @Override
    public void close() {
        progressBar.close();
    }
}

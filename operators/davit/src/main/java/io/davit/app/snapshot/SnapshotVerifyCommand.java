package io.davit.app.snapshot;

import io.davit.admin.snapshot.Snapshot;
import io.davit.app.cli.Logging;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code davit snapshot verify}: checks a snapshot's integrity. */
@Command(
        name = "verify",
        description = "Verifies every byte of a snapshot and reports corruption. The exit code is 1 if any is found.",
        mixinStandardHelpOptions = true)
final class SnapshotVerifyCommand implements Callable<Integer> {

    @Parameters(paramLabel = "FILE", description = "An etcd snapshot, or the output of davit snapshot save.")
    private Path file = Path.of("");

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() {
        Logging.setVerbosity(0);
        PrintWriter out = spec.commandLine().getOut();
        try (Snapshot snapshot = Snapshot.open(file)) {
            List<String> findings = snapshot.verify();
            findings.forEach(out::println);
            if (findings.isEmpty()) {
                out.println(file + " is intact, up to revision " + snapshot.revision());
            }
            out.flush();
            return findings.isEmpty() ? ExitCode.OK : ExitCode.SOFTWARE;
        }
    }
}

package io.davit.app.snapshot;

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

/** {@code davit snapshot verify}: whether a snapshot is whole. */
@Command(
        name = "verify",
        description =
                "Checks every byte of a snapshot, and tells what is damaged. The exit code is 1 when anything is.",
        mixinStandardHelpOptions = true)
final class SnapshotVerifyCommand implements Callable<Integer> {

    @Parameters(paramLabel = "FILE", description = "A snapshot of etcd, or what davit snapshot save wrote.")
    private Path file = Path.of("");

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() {
        Logging.verbosity(0);
        PrintWriter out = spec.commandLine().getOut();
        try (Snapshot snapshot = Snapshot.open(file)) {
            List<String> findings = snapshot.verify();
            findings.forEach(out::println);
            if (findings.isEmpty()) {
                out.println(file + " is whole, up to revision " + snapshot.revision());
            }
            out.flush();
            return findings.isEmpty() ? ExitCode.OK : ExitCode.SOFTWARE;
        }
    }
}

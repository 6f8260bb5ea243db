package io.davit.app.policy;

import io.davit.admission.check.Checked;
import io.davit.admission.check.Finding;
import io.davit.admission.check.ManifestCheck;
import io.davit.admission.library.TestedPolicy;
import io.davit.admission.manifest.Manifest;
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

/** {@code davit policy test}: whether policies tell good examples from bad ones. */
@Command(
        name = "test",
        description =
                "Tests policies with examples: each object in files whose names begin with good has to pass the policies in the same"
                        + " directory, each in files that begin with bad has to be refused.",
        mixinStandardHelpOptions = true)
final class PolicyTestCommand implements Callable<Integer> {

    @Parameters(
            paramLabel = "DIR",
            description = "Has the policies and their examples, also in directories of their own.")
    private Path directory = Path.of("");

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() {
        Logging.verbosity(0);
        PrintWriter out = spec.commandLine().getOut();
        int wrong = 0;
        for (TestedPolicy policy : TestedPolicy.in(directory)) {
            out.println(policy.name());
            // each directory has an API server of its own: mutating policies of one are not for the others
            try (ManifestCheck check = new ManifestCheck()) {
                for (Checked good : check.check(policy.manifests(), policy.good())) {
                    wrong += tell(out, good, good.findings().isEmpty(), "passes", "should pass");
                }
                for (Checked bad : check.check(policy.manifests(), policy.bad())) {
                    boolean judged = bad.findings().stream()
                            .anyMatch(finding ->
                                    finding.refused() && !finding.policy().isEmpty());
                    wrong += tell(out, bad, judged, "is refused", "should be refused by a policy");
                }
            }
        }
        out.println(wrong == 0 ? "all as expected" : wrong + " not as expected");
        out.flush();
        return wrong == 0 ? ExitCode.OK : ExitCode.SOFTWARE;
    }

    private static int tell(PrintWriter out, Checked example, boolean right, String does, String should) {
        Manifest manifest = example.manifest();
        List<String> why = example.findings().stream().map(Finding::message).toList();
        out.printf(
                "  %s %s:%d %s %s%s%n",
                right ? "ok  " : "FAIL",
                Path.of(manifest.file()).getFileName(),
                manifest.line(),
                manifest.title(),
                right ? does : should,
                why.isEmpty() ? "" : ": " + String.join("; ", why));
        return right ? 0 : 1;
    }
}

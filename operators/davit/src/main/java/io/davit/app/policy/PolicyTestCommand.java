package io.davit.app.policy;

import io.davit.admission.check.CheckedManifest;
import io.davit.admission.check.Finding;
import io.davit.admission.check.ManifestCheck;
import io.davit.admission.check.MutationCheck;
import io.davit.admission.library.PolicyTestSuite;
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

/** {@code davit policy test}: checks that policies allow, deny and mutate their examples as expected. */
@Command(
        name = "test",
        description =
                "Tests policies against examples in the same directory: objects in good* files must be allowed, objects in bad* files must be denied, and objects in expected* files must be the result of mutating the good ones.",
        mixinStandardHelpOptions = true)
final class PolicyTestCommand implements Callable<Integer> {

    @Parameters(paramLabel = "DIR", description = "The directory of policies and examples, including subdirectories.")
    private Path directory = Path.of("");

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() {
        Logging.setVerbosity(0);
        PrintWriter out = spec.commandLine().getOut();
        int failures = 0;
        for (PolicyTestSuite policy : PolicyTestSuite.findAll(directory)) {
            out.println(policy.name());
            // one API server per directory, so that mutating policies do not affect other directories
            try (ManifestCheck check = new ManifestCheck()) {
                for (CheckedManifest good : check.check(policy.manifests(), policy.goodExamples())) {
                    if (good.isInputObject()) {
                        failures += printResult(out, good, good.findings().isEmpty(), "passes", "should pass");
                    } else {
                        good.findings()
                                .forEach(each -> out.println(
                                        "  warning: " + good.manifest().title() + ": " + each.message()));
                    }
                }
                for (CheckedManifest bad : check.check(policy.manifests(), policy.badExamples())) {
                    boolean evaluated = bad.findings().stream()
                            .anyMatch(finding ->
                                    finding.rejected() && !finding.policy().isEmpty());
                    if (bad.isInputObject()) {
                        failures += printResult(out, bad, evaluated, "is denied", "should be denied by a policy");
                    }
                }
            }
            for (CheckedManifest each :
                    MutationCheck.compare(policy.manifests(), policy.goodExamples(), policy.expectedObjects())) {
                failures += printResult(out, each, each.findings().isEmpty(), "is the result", "should be the result");
            }
        }
        out.println(failures == 0 ? "all as expected" : failures + " not as expected");
        out.flush();
        return failures == 0 ? ExitCode.OK : ExitCode.SOFTWARE;
    }

    private static int printResult(
            PrintWriter out, CheckedManifest example, boolean passed, String actual, String expected) {
        Manifest manifest = example.manifest();
        List<String> reason = example.findings().stream().map(Finding::message).toList();
        out.printf(
                "  %s %s:%d %s %s%s%n",
                passed ? "ok  " : "FAIL",
                Path.of(manifest.file()).getFileName(),
                manifest.line(),
                manifest.title(),
                passed ? actual : expected,
                reason.isEmpty() ? "" : ": " + String.join("; ", reason));
        return passed ? 0 : 1;
    }
}

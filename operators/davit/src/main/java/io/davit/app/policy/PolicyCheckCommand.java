package io.davit.app.policy;

import io.davit.admission.check.CheckedManifest;
import io.davit.admission.check.ManifestCheck;
import io.davit.admission.manifest.Documents;
import io.davit.admission.manifest.Manifest;
import io.davit.admission.manifest.SkippedDocument;
import io.davit.admission.report.ReportFormat;
import io.davit.admission.verdict.Action;
import io.davit.admission.verdict.PolicyObjects;
import io.davit.app.cli.CommandException;
import io.davit.app.cli.Logging;
import io.davit.model.meta.Meta;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code davit policy check}: validates manifests against an API server and admission policies. */
@Command(
        name = "check",
        description =
                "Reports which manifests the API server and admission policies would reject. Policies among the manifests also apply, kustomizations are built, and documents that cannot be checked are listed. The exit code is 1 if anything is rejected, and 2 if the check itself fails.",
        mixinStandardHelpOptions = true,
        exitCodeOnExecutionException = ExitCode.USAGE)
final class PolicyCheckCommand implements Callable<Integer> {

    @Mixin
    private InputFiles inputFiles = new InputFiles();

    @Mixin
    private PolicySelection.PolicyOption policyOption = new PolicySelection.PolicyOption();

    @Mixin
    private PolicySelection selection = new PolicySelection();

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            description = "Output format: text, json, junit or sarif (default: text).")
    private ReportFormat format = ReportFormat.TEXT;

    @Option(names = "--strict", description = "Fails if any document is not checked, or only in part.")
    private boolean strict;

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() throws IOException {
        Logging.setVerbosity(0);
        Documents documents = inputFiles.read();
        List<Manifest> manifests = documents.manifests();
        if (manifests.isEmpty() && documents.skipped().stream().noneMatch(SkippedDocument::invalid)) {
            throw new CommandException(inputFiles + " contains no manifests"
                    + documents.skipped().stream()
                            .findFirst()
                            .map(each -> ": " + each.file() + " " + each.reason())
                            .orElse(""));
        }
        List<CheckedManifest> checked = new ArrayList<>();
        documents.skipped().forEach(each -> checked.add(CheckedManifest.of(each)));
        List<Manifest> activePolicies = policiesToEvaluate(manifests);
        try (ManifestCheck check = ManifestCheck.forCluster(policyOption.scope())) {
            checked.addAll(check.check(activePolicies, manifests));
            if (strict) {
                checked.replaceAll(CheckedManifest::withUncheckedAsFailures);
            }
            PrintWriter out = spec.commandLine().getOut();
            String report = format.render(checked);
            out.print(
                    format == ReportFormat.TEXT
                            ? PolicyCommand.joinAndEscape(report.lines().toList())
                            : report);
            out.flush();
            return checked.stream().anyMatch(CheckedManifest::isRejected) ? ExitCode.SOFTWARE : ExitCode.OK;
        }
    }

    /** Returns the policies to evaluate. A built-in policy that is among the manifests keeps its own binding. */
    private List<Manifest> policiesToEvaluate(List<Manifest> checked) {
        return selection.loadManifests(
                policyOption.policies.stream()
                        .filter(each -> !containsManifest(checked, PolicyObjects.VALIDATING_KIND, each))
                        .toList(),
                Action.Deny);
    }

    private static boolean containsManifest(List<Manifest> manifests, String kind, String name) {
        return manifests.stream()
                .anyMatch(each -> each.kind().kind().equals(kind)
                        && Meta.of(each.object()).name().equals(name));
    }
}

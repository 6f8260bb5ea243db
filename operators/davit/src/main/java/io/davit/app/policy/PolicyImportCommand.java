package io.davit.app.policy;

import io.davit.admission.manifest.Documents;
import io.davit.admission.manifest.SkippedDocument;
import io.davit.admission.migration.PolicyImport;
import io.davit.admission.migration.PolicyImport.Format;
import io.davit.admission.migration.PolicyImport.Outcome;
import io.davit.app.cli.CommandException;
import io.davit.app.cli.Logging;
import io.davit.app.cli.Yaml;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code davit policy import}: converts the policies of Kyverno and Gatekeeper. */
@Command(
        name = "import",
        description =
                "Prints Kyverno's policies, and Gatekeeper's constraints with their CEL templates, as ValidatingPolicies and MutatingPolicies for the webhook service. The exit code is 1 if anything is not converted, and 2 if the import itself fails.",
        mixinStandardHelpOptions = true,
        exitCodeOnExecutionException = ExitCode.USAGE)
final class PolicyImportCommand implements Callable<Integer> {

    @Mixin
    private InputFiles inputFiles = new InputFiles();

    @Option(
            names = "--native",
            description =
                    "Prints Kubernetes' admission policies with bindings instead. An API server ignores their davit.io annotations.")
    private boolean nativeKinds;

    @Option(
            names = "--trusted-root",
            paramLabel = "FILE",
            description = "Sigstore's trusted_root.json, for rules that verify keyless signatures.")
    private @Nullable Path trustedRoot;

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() throws IOException {
        Logging.setVerbosity(0);
        Documents documents = inputFiles.read();
        List<Outcome> outcomes = new ArrayList<>(PolicyImport.convertAll(
                documents.manifests(),
                nativeKinds ? Format.NATIVE : Format.RESOURCES,
                trustedRoot == null ? "" : Files.readString(trustedRoot)));
        List<String> lines = new ArrayList<>();
        for (SkippedDocument each : documents.skipped()) {
            String position = each.file() + ":" + each.line();
            if (each.invalid()) {
                outcomes.add(new Outcome(position, List.of(), List.of("it " + each.reason())));
            } else {
                lines.add(position + ": skipped: it " + each.reason());
            }
        }
        if (outcomes.isEmpty()) {
            throw new CommandException(inputFiles + " contains no policies of Kyverno or Gatekeeper");
        }
        PrintWriter out = spec.commandLine().getOut();
        out.print(outcomes.stream()
                .flatMap(each -> each.objects().stream())
                .map(Yaml::serialize)
                .collect(Collectors.joining("---\n")));
        out.flush();
        for (Outcome each : outcomes) {
            each.notes()
                    .forEach(note ->
                            lines.add(each.source() + (each.isConverted() ? ": note: " : ": not converted: ") + note));
        }
        long converted = outcomes.stream().filter(Outcome::isConverted).count();
        if (converted > 0) {
            lines.add(
                    "note: namespaces that the old engine's configuration excludes, and custom resources that share a built-in kind's name, are not taken into account");
        }
        lines.add(converted + " of " + outcomes.size() + " converted");
        PrintWriter err = spec.commandLine().getErr();
        err.print(PolicyCommand.joinAndEscape(lines));
        err.flush();
        return converted == outcomes.size() ? ExitCode.OK : ExitCode.SOFTWARE;
    }
}

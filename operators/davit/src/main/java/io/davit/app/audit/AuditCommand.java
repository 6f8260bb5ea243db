package io.davit.app.audit;

import io.davit.admin.audit.ProductionAudit;
import io.davit.admin.client.RawApiClient;
import io.davit.app.cli.CommandException;
import io.davit.app.cli.KubeconfigOption;
import io.davit.app.cli.Logging;
import io.davit.app.policy.PolicyCommand;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code davit audit}: runs the production checklist against any cluster. */
@Command(
        name = "audit",
        description = "Checks a cluster against the production checklist and the version skew policy (read-only)."
                + " The exit code is 1 when there are findings, and 2 when the audit fails or is incomplete.",
        footer = {"", "For example: davit audit --kubeconfig ~/.kube/config --skip logs -o sarif"},
        mixinStandardHelpOptions = true,
        exitCodeOnExecutionException = ExitCode.USAGE)
public final class AuditCommand implements Callable<Integer> {

    private static final int MAX_FINDINGS_PER_CHECK = 5;

    @Mixin
    private KubeconfigOption kubeconfig = new KubeconfigOption();

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            description = "Output format: text, json or sarif (default: text).")
    private OutputFormat outputFormat = OutputFormat.TEXT;

    @Option(
            names = "--skip",
            paramLabel = "POINT",
            split = ",",
            description = "Checks to skip, by the IDs in the report.")
    private Set<String> skippedChecks = new HashSet<>();

    @Option(
            names = "--exclude-namespaces",
            paramLabel = "NAME",
            split = ",",
            description =
                    "Namespaces to exclude from workload checks, in addition to kube-system, kube-public and kube-node-lease.")
    private Set<String> excludedNamespaces = new HashSet<>();

    @Option(
            names = "--all",
            description = "Shows all findings in the text report (default: " + MAX_FINDINGS_PER_CHECK + " per check).")
    private boolean all;

    @Spec
    private CommandSpec spec;

    enum OutputFormat {
        TEXT,
        JSON,
        SARIF
    }

    @Override
    public Integer call() {
        Logging.setVerbosity(0);
        for (String checkId : skippedChecks) {
            if (!ProductionAudit.checkIds().contains(checkId)) {
                throw new ParameterException(
                        spec.commandLine(),
                        "--skip: unknown check \"" + checkId + "\"; valid checks: "
                                + String.join(", ", ProductionAudit.checkIds()));
            }
        }
        ProductionAudit audit;
        try (RawApiClient api = new RawApiClient(kubeconfig.clientConfig())) {
            audit = ProductionAudit.run(api, skippedChecks, excludedNamespaces, Instant.now());
        }
        PrintWriter out = spec.commandLine().getOut();
        out.print(
                switch (outputFormat) {
                    case TEXT ->
                        PolicyCommand.joinAndEscape(
                                audit.toTextLines(all ? Integer.MAX_VALUE : MAX_FINDINGS_PER_CHECK));
                    case JSON -> audit.toJson().toPrettyString() + "\n";
                    case SARIF -> audit.toSarif().toPrettyString() + "\n";
                });
        out.flush();
        if (!audit.isComplete()) {
            throw new CommandException(
                    "the audit is incomplete: the checks marked as unknown need resources that could not be listed");
        }
        return audit.hasFindings() ? ExitCode.SOFTWARE : ExitCode.OK;
    }
}

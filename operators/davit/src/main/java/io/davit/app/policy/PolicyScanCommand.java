package io.davit.app.policy;

import io.davit.admin.client.RawApiClient;
import io.davit.admission.cluster.ClusterReader;
import io.davit.admission.manifest.Manifest;
import io.davit.admission.scan.ClusterScan;
import io.davit.admission.scan.ScanReports;
import io.davit.admission.verdict.PolicyObjects;
import io.davit.admission.verdict.PolicySet;
import io.davit.app.cli.CommandException;
import io.davit.app.cli.KubeconfigOption;
import io.davit.app.cli.Logging;
import io.davit.app.cli.Yaml;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import tools.jackson.databind.node.ObjectNode;

/** {@code davit policy scan}: evaluates policies against a cluster's existing objects. */
@Command(
        name = "scan",
        description =
                "Evaluates a cluster's existing objects as if they were being created (read-only). The exit code is 1 if anything would be denied, and 2 if the scan fails or is incomplete.",
        mixinStandardHelpOptions = true,
        exitCodeOnExecutionException = ExitCode.USAGE)
public final class PolicyScanCommand implements Callable<Integer> {

    @Mixin
    private PolicySelection.PolicyOption policyOption = new PolicySelection.PolicyOption();

    @Mixin
    private PolicySelection selection = new PolicySelection();

    @Mixin
    private KubeconfigOption kubeconfig = new KubeconfigOption();

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            description = "Output format: text, or json or yaml for PolicyReports (default: text).")
    private OutputFormat output = OutputFormat.TEXT;

    @Spec
    private CommandSpec spec;

    enum OutputFormat {
        TEXT,
        JSON,
        YAML
    }

    @Override
    public Integer call() {
        Logging.setVerbosity(0);
        PolicySet policies = selection.compile(policyOption.policies);
        ScanReports reports = new ScanReports(ScanReports.Limits.NONE, Instant.now());
        try (RawApiClient api = new RawApiClient(kubeconfig.clientConfig())) {
            ClusterScan.run(
                    policies, policyOption.scope(), (path, accept) -> requireOkBody(api.get(path, accept)), reports);
        } catch (ClusterReader.RequestFailedException e) {
            throw new CommandException("cannot scan: " + e.getMessage(), e);
        }
        long rejected = reports.listedResults().stream()
                .filter(each -> each.status() == ScanReports.Status.fail)
                .map(ScanReports.ListedResult::object)
                .distinct()
                .count();
        PrintWriter out = spec.commandLine().getOut();
        out.print(
                switch (output) {
                    case TEXT -> formatReport(reports, rejected);
                    case JSON -> reports.toJson().toPrettyString() + "\n";
                    case YAML -> Yaml.serialize(reports.toJson());
                });
        out.flush();
        PrintWriter err = spec.commandLine().getErr();
        reports.skippedResources()
                .forEach((resource, reason) -> err.println("not scanned: " + resource + ": " + reason));
        policies.unscannedPolicyNames()
                .forEach(name -> err.println("not scanned: the policy " + name + " has the annotation "
                        + PolicyObjects.SCAN_ANNOTATION + "=false"));
        err.flush();
        return !reports.skippedResources().isEmpty() ? ExitCode.USAGE : rejected > 0 ? ExitCode.SOFTWARE : ExitCode.OK;
    }

    public static ObjectNode requireOkBody(RawApiClient.ApiResponse response) {
        if (!response.isOk()) {
            throw new ClusterReader.RequestFailedException(response.code(), response.message());
        }
        return response.body();
    }

    private static String formatReport(ScanReports reports, long rejected) {
        List<String> lines = new ArrayList<>();
        reports.listedResults()
                .forEach(each -> lines.add("%s%s: %s (%s)"
                        .formatted(
                                each.status() == ScanReports.Status.warn ? "warning: " : "",
                                Manifest.titleOf(each.object()),
                                each.message(),
                                each.policy())));
        lines.add("%d %s, %s would be denied"
                .formatted(
                        reports.objectCount(),
                        reports.objectCount() == 1 ? "object" : "objects",
                        rejected == 0 ? "none" : rejected));
        return PolicyCommand.joinAndEscape(lines);
    }
}

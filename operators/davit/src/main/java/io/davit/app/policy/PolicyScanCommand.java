package io.davit.app.policy;

import io.davit.admission.cluster.ClusterReader;
import io.davit.admission.manifest.Manifest;
import io.davit.admission.scan.Reports;
import io.davit.admission.scan.Scan;
import io.davit.admission.verdict.PolicySet;
import io.davit.app.cli.KubeconfigOption;
import io.davit.app.cli.Logging;
import io.davit.app.cli.Problem;
import io.davit.app.cli.Yaml;
import io.davit.app.client.Api;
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
    private PolicyChoice.Named named = new PolicyChoice.Named();

    @Mixin
    private PolicyChoice choice = new PolicyChoice();

    @Mixin
    private KubeconfigOption kubeconfig = new KubeconfigOption();

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            description = "Output format: text, or json or yaml for PolicyReports (default: text).")
    private Output output = Output.TEXT;

    @Spec
    private CommandSpec spec;

    enum Output {
        TEXT,
        JSON,
        YAML
    }

    @Override
    public Integer call() {
        Logging.verbosity(0);
        PolicySet policies = choice.compiled(named.policies);
        Reports reports = new Reports(Reports.Limits.NONE, Instant.now());
        try (Api api = new Api(kubeconfig.access())) {
            Scan.run(policies, (path, accept) -> body(api.get(path, accept)), reports);
        } catch (ClusterReader.Refused e) {
            throw new Problem("cannot scan: " + e.getMessage(), e);
        }
        long refused = reports.listed().stream()
                .filter(each -> each.status() == Reports.Status.fail)
                .map(Reports.Listed::object)
                .distinct()
                .count();
        PrintWriter out = spec.commandLine().getOut();
        out.print(
                switch (output) {
                    case TEXT -> text(reports, refused);
                    case JSON -> reports.toJson().toPrettyString() + "\n";
                    case YAML -> Yaml.of(reports.toJson());
                });
        out.flush();
        PrintWriter err = spec.commandLine().getErr();
        reports.missed().forEach((resource, why) -> err.println("not scanned: " + resource + ": " + why));
        err.flush();
        return !reports.missed().isEmpty() ? ExitCode.USAGE : refused > 0 ? ExitCode.SOFTWARE : ExitCode.OK;
    }

    public static ObjectNode body(Api.Answer answer) {
        if (!answer.ok()) {
            throw new ClusterReader.Refused(answer.code(), answer.message());
        }
        return answer.body();
    }

    private static String text(Reports reports, long refused) {
        List<String> lines = new ArrayList<>();
        reports.listed()
                .forEach(each -> lines.add("%s%s: %s (%s)"
                        .formatted(
                                each.status() == Reports.Status.warn ? "warning: " : "",
                                Manifest.titleOf(each.object()),
                                each.message(),
                                each.policy())));
        lines.add("%d %s, %s would be denied"
                .formatted(
                        reports.objects(),
                        reports.objects() == 1 ? "object" : "objects",
                        refused == 0 ? "none" : refused));
        return PolicyCommand.printable(lines);
    }
}

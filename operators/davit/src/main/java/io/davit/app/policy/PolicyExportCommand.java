package io.davit.app.policy;

import io.davit.admission.library.BuiltInPolicies;
import io.davit.admission.manifest.Manifest;
import io.davit.admission.verdict.Action;
import io.davit.admission.verdict.PolicyExport;
import io.davit.admission.verdict.PolicyManifestValidator;
import io.davit.app.cli.Logging;
import io.davit.app.cli.Yaml;
import java.io.PrintWriter;
import java.time.Clock;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.databind.node.ObjectNode;

/** {@code davit policy export}: prints policies as manifests that the API server evaluates natively. */
@Command(
        name = "export",
        description =
                "Prints policies with their bindings and exceptions, for kubectl apply on Kubernetes 1.30 or later.",
        mixinStandardHelpOptions = true)
final class PolicyExportCommand implements Runnable {

    @Parameters(
            arity = "0..*",
            paramLabel = "POLICY",
            description =
                    "Built-in policies, or files or directories of policies and exceptions (default: those marked in davit policy list).")
    private List<String> policyNames = BuiltInPolicies.DEFAULT_POLICIES;

    @Option(
            names = "--action",
            paramLabel = "ACTION",
            description = "The validation action for policies that have no binding: Warn (default), Deny or Audit.")
    private Action action = Action.Warn;

    @Mixin
    private PolicySelection selection = new PolicySelection();

    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        Logging.setVerbosity(0);
        List<Manifest> manifests = selection.loadManifests(policyNames, action);
        PolicyManifestValidator.validate(manifests, BuiltInPolicies.JAVA_POLICIES);
        List<ObjectNode> objects = PolicyExport.export(manifests, BuiltInPolicies.JAVA_POLICIES, Clock.systemUTC());
        PrintWriter out = spec.commandLine().getOut();
        out.print(objects.stream().map(Yaml::serialize).collect(Collectors.joining("---\n")));
        out.flush();
    }
}

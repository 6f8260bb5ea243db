package io.davit.app.policy;

import io.davit.admission.library.ReadyPolicies;
import io.davit.admission.manifest.Manifest;
import io.davit.admission.verdict.Action;
import io.davit.admission.verdict.Export;
import io.davit.admission.verdict.PolicyFiles;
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

/** {@code davit policy export}: policies as manifests that a cluster evaluates by itself. */
@Command(
        name = "export",
        description =
                "Prints policies with their bindings and exceptions, for kubectl apply on any cluster from 1.30 on.",
        mixinStandardHelpOptions = true)
final class PolicyExportCommand implements Runnable {

    @Parameters(
            arity = "0..*",
            paramLabel = "POLICY",
            description =
                    "Ready-made policies, and files or directories with policies and exceptions (default: those that davit policy list marks).")
    private List<String> names = ReadyPolicies.USUAL;

    @Option(
            names = "--action",
            paramLabel = "ACTION",
            description =
                    "What follows when an object breaks a policy without a binding of its own: Warn (default), Deny or Audit.")
    private Action action = Action.Warn;

    @Mixin
    private PolicyChoice choice = new PolicyChoice();

    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        Logging.verbosity(0);
        List<Manifest> manifests = choice.manifests(names, action);
        PolicyFiles.validated(manifests, ReadyPolicies.JAVA);
        List<ObjectNode> objects = Export.of(manifests, ReadyPolicies.JAVA, Clock.systemUTC());
        // No mistake: the cluster may have the parameter already.
        PrintWriter err = spec.commandLine().getErr();
        names.forEach(policy -> choice.missingParameter(policy)
                .ifPresent(
                        name -> err.println(policy + " does nothing without its parameter: --param " + name + "=…")));
        err.flush();
        PrintWriter out = spec.commandLine().getOut();
        out.print(objects.stream().map(Yaml::of).collect(Collectors.joining("---\n")));
        out.flush();
    }
}

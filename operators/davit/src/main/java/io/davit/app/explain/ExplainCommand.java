package io.davit.app.explain;

import io.davit.admin.client.ClientConfig;
import io.davit.admin.client.RawApiClient;
import io.davit.app.cli.CommandException;
import io.davit.app.cli.KubeconfigOption;
import io.davit.app.cli.Logging;
import io.davit.app.cli.NamespaceOption;
import io.davit.diagnosis.Diagnosis;
import io.davit.network.ConnectionTrace;
import io.davit.network.Connections;
import io.davit.network.service.RuleFormat;
import io.davit.operator.runtime.api.ObjectSource;
import io.davit.scheduler.Scheduler;
import io.davit.scheduler.configuration.SchedulerConfiguration;
import io.davit.scheduler.explanation.SchedulingExplanation;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code davit explain}: diagnoses resources of any kind, pods, nodes, PVCs, scheduling and connectivity. */
@Command(
        name = "explain",
        description =
                "Shows a resource's root cause, its objects and its recent reconciles, or explains a decision of the control plane.",
        footer = {"", "For example: davit explain postgrescluster/main -n shop"},
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "[pod | node | claim | schedule | connection]")
public final class ExplainCommand implements Runnable {

    @Spec
    private CommandSpec spec;

    @Mixin
    private ResourceExplainer resource = new ResourceExplainer();

    @Override
    public void run() {
        resource.run(spec.commandLine());
    }

    @Command(
            name = "pod",
            description = "Explains why a pod does not start or keeps crashing.",
            mixinStandardHelpOptions = true)
    void pod(
            @Parameters(paramLabel = "POD", description = "The pod's name.") String name,
            @Mixin NamespaceOption namespace,
            @Mixin KubeconfigOption kubeconfig) {
        diagnose("pod", name, namespace, kubeconfig, Diagnosis::diagnosePod);
    }

    @Command(
            name = "node",
            description = "Explains why a node is not ready or not schedulable.",
            mixinStandardHelpOptions = true)
    void node(
            @Parameters(paramLabel = "NODE", description = "The node's name.") String name,
            @Mixin KubeconfigOption kubeconfig) {
        diagnose(
                "node",
                name,
                new NamespaceOption(),
                kubeconfig,
                (cluster, _, _, node) -> Diagnosis.diagnoseNode(cluster, node));
    }

    @Command(
            name = "claim",
            description = "Explains why a PersistentVolumeClaim is not bound.",
            mixinStandardHelpOptions = true)
    void claim(
            @Parameters(paramLabel = "CLAIM", description = "The PersistentVolumeClaim's name.") String name,
            @Mixin NamespaceOption namespace,
            @Mixin KubeconfigOption kubeconfig) {
        diagnose(
                "claim",
                name,
                namespace,
                kubeconfig,
                (cluster, _, namespaceName, claim) -> Diagnosis.diagnosePvc(cluster, namespaceName, claim));
    }

    /** Rejects the options of this command itself, because ignoring a {@code --context} would explain another cluster. */
    private void startSubcommand() {
        if (!spec.commandLine().getParseResult().matchedArgs().isEmpty()) {
            throw new ParameterException(spec.commandLine(), "options and arguments must follow the subcommand");
        }
        Logging.setVerbosity(0);
    }

    private interface Explainer {
        Optional<String> explain(ObjectSource cluster, ObjectSource.Server server, String namespace, String name);
    }

    private void diagnose(
            String kind, String name, NamespaceOption namespace, KubeconfigOption kubeconfig, Explainer explainer) {
        startSubcommand();
        ClientConfig clientConfig = kubeconfig.clientConfig();
        String namespaceName = namespace.resolve(clientConfig);
        PrintWriter out = spec.commandLine().getOut();
        try (RawApiClient api = new RawApiClient(clientConfig)) {
            out.print(explainer
                    .explain(ObjectSource.of(api::download), api::download, namespaceName, name)
                    .orElseThrow(() -> new CommandException("%s \"%s\" not found%s"
                            .formatted(kind, name, kind.equals("node") ? "" : " in namespace " + namespaceName))));
            out.flush();
        }
    }

    @Command(
            name = "schedule",
            description =
                    "Shows why each node does or does not fit a pod, and how the feasible nodes score (read-only).",
            footer = {"", "For example: davit explain schedule web-0 -n shop"},
            mixinStandardHelpOptions = true)
    void schedule(
            @Parameters(paramLabel = "POD", description = "The pod name; the pod may already be scheduled.")
                    String name,
            @Mixin NamespaceOption namespace,
            @Mixin KubeconfigOption kubeconfig,
            @Option(
                            names = "--scheduler-config",
                            paramLabel = "FILE",
                            description = "The KubeSchedulerConfiguration that davit up was started with.")
                    @Nullable
                    Path configuration) {
        startSubcommand();
        SchedulerConfiguration schedulers = configuration == null
                ? SchedulerConfiguration.defaults(Scheduler.DEFAULT_SCHEDULER_NAME)
                : SchedulerConfigReader.read(configuration);
        ClientConfig clientConfig = kubeconfig.clientConfig();
        String namespaceName = namespace.resolve(clientConfig);
        PrintWriter out = spec.commandLine().getOut();
        try (RawApiClient api = new RawApiClient(clientConfig)) {
            out.print(SchedulingExplanation.explain(namespaceName, name, schedulers, api::download)
                    .orElseThrow(() -> new CommandException(
                            "pod \"%s\" not found in namespace %s: specify another namespace with -n, or see kubectl get pods -A"
                                    .formatted(name, namespaceName))));
            out.flush();
        }
    }

    @Command(
            name = "connection",
            description = "Traces a connection step by step and shows what blocks it. No traffic is sent.",
            footer = {
                "",
                "For example: davit explain connection web-0 db:5432 -n shop",
                "             davit explain connection internet https://shop.example/cart"
            },
            mixinStandardHelpOptions = true)
    void connection(
            @Parameters(
                            index = "0",
                            paramLabel = "FROM",
                            description = "A pod (web-0, shop/web-0), a node, an IP address, or internet.")
                    String from,
            @Parameters(
                            index = "1",
                            paramLabel = "TO:PORT",
                            description =
                                    "A Service name as the client would resolve it, a pod (pod/web-0, shop/web-0),"
                                            + " an IP address, or a URL.")
                    String to,
            @Mixin NamespaceOption namespace,
            @Option(names = "--protocol", paramLabel = "NAME", description = "TCP, UDP or SCTP (default: TCP).")
                    @Nullable
                    String protocol,
            @Option(
                            names = "--rules",
                            paramLabel = "MODE",
                            description =
                                    "Also shows the Service's rules on the client's node for this kube-proxy mode: nftables, iptables or ipvs.")
                    @Nullable
                    RuleFormat rules,
            @Mixin KubeconfigOption kubeconfig) {
        startSubcommand();
        ClientConfig clientConfig = kubeconfig.clientConfig();
        PrintWriter out = spec.commandLine().getOut();
        try (RawApiClient api = new RawApiClient(clientConfig)) {
            Connections connections = Connections.read(ObjectSource.of(api::download));
            ConnectionTrace trace =
                    connections.trace(from, to, namespace.resolve(clientConfig), protocol == null ? "TCP" : protocol);
            out.print(trace);
            if (rules != null) {
                out.print(connections.rules(trace, rules));
            }
            out.flush();
        }
    }
}

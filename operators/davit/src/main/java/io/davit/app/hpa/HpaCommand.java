package io.davit.app.hpa;

import io.davit.admin.client.ClientConfig;
import io.davit.admin.client.RawApiClient;
import io.davit.app.cli.CommandException;
import io.davit.app.cli.KubeconfigOption;
import io.davit.app.cli.Logging;
import io.davit.app.cli.NamespaceOption;
import io.davit.app.cli.OperatorClient;
import io.davit.crds.autoscaling.Autoscaler;
import io.davit.hpa.decision.HpaSettings;
import io.davit.hpa.explanation.AutoscalerDryRun;
import io.davit.hpa.explanation.DecisionDryRun;
import io.davit.hpa.replay.PrometheusLoadSource;
import io.davit.hpa.replay.Replay;
import io.davit.hpa.replay.ReplayComparison;
import io.davit.hpa.replay.ReplayException;
import io.davit.hpa.replay.SpecChange;
import io.davit.operator.client.ClusterClient;
import io.davit.operator.runtime.api.Kind;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code davit hpa}: explains an autoscaler's decisions, simulates spec changes and imports from KEDA. */
@Command(
        name = "hpa",
        description =
                "Explains the decisions of a HorizontalPodAutoscaler or an Autoscaler, simulates spec changes, and imports from KEDA.",
        mixinStandardHelpOptions = true,
        subcommands = ImportCommand.class,
        synopsisSubcommandLabel = "(explain | replay | import)")
public final class HpaCommand implements Runnable {

    @Spec
    private CommandSpec spec;

    /** The arguments that identify the autoscaler. */
    static final class TargetOptions {

        @Parameters(
                paramLabel = "NAME",
                description =
                        "The name of a HorizontalPodAutoscaler or an Autoscaler. The prefix hpa/ or autoscaler/ selects the kind.")
        private String name = "";

        @Mixin
        private NamespaceOption namespace = new NamespaceOption();

        @Mixin
        private KubeconfigOption kubeconfig = new KubeconfigOption();
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "missing subcommand: explain, replay or import");
    }

    @Command(
            name = "explain",
            description =
                    "Explains the current scaling decision: each metric with the pods it counts, then each limit in order (read-only).",
            footer = {"", "For example: davit hpa explain web -n shop"},
            mixinStandardHelpOptions = true)
    void explain(@Mixin TargetOptions named) {
        print(withTarget(
                named,
                (api, object) -> object instanceof Autoscaler autoscaler
                        ? new AutoscalerDryRun(api, HpaSettings.DEFAULT, Instant.now()).explain(autoscaler)
                        : new DecisionDryRun(api, HpaSettings.DEFAULT, Instant.now())
                                .explain((HorizontalPodAutoscaler) object)));
    }

    @Command(
            name = "replay",
            description = "Simulates the replica count under a load, with the current and a modified spec (read-only).",
            footer = {
                "",
                "For example: davit hpa replay web --set behavior.scaleDown.stabilizationWindowSeconds=60",
                "             davit hpa replay web --load spike --set maxReplicas=20 -o svg > web.svg",
                "             davit hpa replay worker --prometheus http://localhost:9090 --from 7d --set cooldownPeriod=30m"
            },
            mixinStandardHelpOptions = true)
    void replay(
            @Mixin TargetOptions named,
            @Option(names = "--set", paramLabel = "FIELD=VALUE", description = "A spec field to override; repeatable.")
                    @Nullable
                    List<String> changes,
            @Option(
                            names = "--load",
                            paramLabel = "LOAD",
                            description =
                                    "steps, spike, daily, or a CSV file with a timestamp or seconds column and one column per metric (default: the recorded load).")
                    @Nullable
                    String load,
            @Mixin PrometheusOptions prometheus,
            @Option(
                            names = {"-o", "--output"},
                            paramLabel = "FORMAT",
                            defaultValue = "text",
                            description = "Output format: text or svg (default: text).")
                    String output) {
        if (!List.of("text", "svg").contains(output)) {
            throw new ParameterException(spec.commandLine(), "-o must be text or svg, not " + output);
        }
        PrometheusLoadSource history = prometheus.toPrometheusLoad(spec, Instant.now());
        if (history != null && load != null) {
            throw new ParameterException(spec.commandLine(), "specify either --load or --prometheus");
        }
        ReplayComparison comparison = withTarget(named, (api, object) -> {
            Replay replay = new Replay(api, HpaSettings.DEFAULT, Instant.now());
            List<SpecChange> parsed = changes == null
                    ? List.of()
                    : changes.stream().map(SpecChange::parse).toList();
            if (history != null) {
                return object instanceof Autoscaler autoscaler
                        ? replay.compareOnPrometheusLoad(autoscaler, parsed, history)
                        : replay.compareOnPrometheusLoad((HorizontalPodAutoscaler) object, parsed, history);
            }
            return object instanceof Autoscaler autoscaler
                    ? replay.compare(autoscaler, parsed, load)
                    : replay.compare((HorizontalPodAutoscaler) object, parsed, load);
        });
        print(
                output.equals("svg")
                        ? comparison.toSvg()
                        : comparison.toAsciiChart() + "\n" + comparison.summary() + "\n");
    }

    private <T> T withTarget(TargetOptions target, BiFunction<ClusterClient, HasMetadata, T> action) {
        Logging.setVerbosity(0);
        ClientConfig clientConfig = target.kubeconfig.clientConfig();
        String namespace = target.namespace.resolve(clientConfig);
        int slash = target.name.indexOf('/');
        String name = target.name.substring(slash + 1);
        List<Kind<?>> kinds = switch (target.name.substring(0, slash + 1).toLowerCase(Locale.ROOT)) {
            case "" -> List.of(Kind.of(HorizontalPodAutoscaler.class), Kind.of(Autoscaler.class));
            case "hpa/", "horizontalpodautoscaler/", "horizontalpodautoscaler.autoscaling/" ->
                List.of(Kind.of(HorizontalPodAutoscaler.class));
            case "autoscaler/", "autoscaler.davit.io/" -> List.of(Kind.of(Autoscaler.class));
            default ->
                throw new ParameterException(
                        spec.commandLine(), "NAME must be a name, hpa/NAME or autoscaler/NAME, not " + target.name);
        };
        Kind<?> kind = findKind(clientConfig, kinds, namespace, name);
        try (OperatorClient client = new OperatorClient(clientConfig)) {
            return action.apply(
                    client.api(), client.api().get(kind.type(), namespace, name).orElseThrow());
        } catch (KubernetesClientException | ReplayException e) {
            throw new CommandException(String.valueOf(e.getMessage()), e);
        }
    }

    /** Returns the first of the kinds that has an object with this name. */
    private Kind<?> findKind(ClientConfig clientConfig, List<Kind<?>> kinds, String namespace, String name) {
        try (RawApiClient rawClient = new RawApiClient(clientConfig)) {
            List<Kind<?>> found = kinds.stream()
                    .filter(kind -> rawClient.get(kind.path(namespace, name)).isOk())
                    .toList();
            if (found.size() > 1) {
                spec.commandLine()
                        .getErr()
                        .println("An Autoscaler has the same name: select it with autoscaler/" + name);
            }
            if (!found.isEmpty()) {
                return found.getFirst();
            }
            Kind<?> first = kinds.getFirst();
            RawApiClient.ApiResponse response = rawClient.get(first.path(namespace, name));
            throw new CommandException(
                    response.code() == 404
                            ? "%s \"%s\" not found in namespace %s: specify another namespace with -n, or see kubectl get %s -A"
                                    .formatted(
                                            first.name(),
                                            name,
                                            namespace,
                                            first.type() == Autoscaler.class ? "autoscalers" : "hpa")
                            : response.message());
        }
    }

    private void print(String text) {
        PrintWriter out = spec.commandLine().getOut();
        out.print(text);
        out.flush();
    }
}

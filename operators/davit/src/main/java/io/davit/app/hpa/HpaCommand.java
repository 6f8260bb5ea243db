package io.davit.app.hpa;

import io.davit.app.cli.CommandException;
import io.davit.app.cli.KubeconfigOption;
import io.davit.app.cli.Logging;
import io.davit.app.cli.NamespaceOption;
import io.davit.app.cli.OperatorClient;
import io.davit.app.client.ClientConfig;
import io.davit.app.client.RawApiClient;
import io.davit.hpa.decision.HpaSettings;
import io.davit.hpa.explanation.DecisionDryRun;
import io.davit.hpa.replay.Comparison;
import io.davit.hpa.replay.Replay;
import io.davit.hpa.replay.ReplayException;
import io.davit.hpa.replay.SpecChange;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.Kind;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.List;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code davit hpa}: explains an autoscaler's decisions and simulates spec changes. */
@Command(
        name = "hpa",
        description = "Explains HorizontalPodAutoscaler decisions and simulates spec changes.",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "(explain | replay)")
public final class HpaCommand implements Runnable {

    @Spec
    private CommandSpec spec;

    /** The arguments that identify the autoscaler. */
    static final class Named {

        @Parameters(paramLabel = "NAME", description = "The HorizontalPodAutoscaler's name.")
        private String name = "";

        @Mixin
        private NamespaceOption namespace = new NamespaceOption();

        @Mixin
        private KubeconfigOption kubeconfig = new KubeconfigOption();
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "missing subcommand: explain or replay");
    }

    @Command(
            name = "explain",
            description =
                    "Explains the current scaling decision: each metric with the pods it counts, then each limit in order (read-only).",
            footer = {"", "For example: davit hpa explain web -n shop"},
            mixinStandardHelpOptions = true)
    void explain(@Mixin Named named) {
        print(with(
                named,
                (api, autoscaler) -> new DecisionDryRun(api, HpaSettings.USUAL, Instant.now()).explain(autoscaler)));
    }

    @Command(
            name = "replay",
            description = "Simulates the replica count under a load, with the current and a modified spec (read-only).",
            footer = {
                "",
                "For example: davit hpa replay web --set behavior.scaleDown.stabilizationWindowSeconds=60",
                "             davit hpa replay web --load spike --set maxReplicas=20 -o svg > web.svg"
            },
            mixinStandardHelpOptions = true)
    void replay(
            @Mixin Named named,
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
            @Option(
                            names = {"-o", "--output"},
                            paramLabel = "FORMAT",
                            defaultValue = "text",
                            description = "Output format: text or svg (default: text).")
                    String output) {
        if (!List.of("text", "svg").contains(output)) {
            throw new ParameterException(spec.commandLine(), "-o must be text or svg, not " + output);
        }
        Comparison comparison = with(
                named,
                (api, autoscaler) -> new Replay(api, HpaSettings.USUAL, Instant.now())
                        .compare(
                                autoscaler,
                                changes == null
                                        ? List.of()
                                        : changes.stream()
                                                .map(SpecChange::parse)
                                                .toList(),
                                load));
        print(output.equals("svg") ? comparison.svg() : comparison.text() + "\n" + comparison.sentence() + "\n");
    }

    private static <T> T with(Named named, BiFunction<ApiClient, HorizontalPodAutoscaler, T> use) {
        Logging.verbosity(0);
        ClientConfig clientConfig = named.kubeconfig.access();
        String namespace = named.namespace.or(clientConfig);
        Kind<HorizontalPodAutoscaler> kind = Kind.of(HorizontalPodAutoscaler.class);
        try (RawApiClient plain = new RawApiClient(clientConfig)) {
            RawApiClient.Answer answer = plain.get(kind.path(namespace, named.name));
            if (!answer.ok()) {
                throw new CommandException(
                        answer.code() == 404
                                ? "HorizontalPodAutoscaler \"%s\" not found in namespace %s: specify another namespace with -n, or see kubectl get hpa -A"
                                        .formatted(named.name, namespace)
                                : answer.message());
            }
        }
        try (OperatorClient client = new OperatorClient(clientConfig)) {
            return use.apply(
                    client.api(), client.api().get(kind, namespace, named.name).orElseThrow());
        } catch (KubernetesClientException | ReplayException e) {
            throw new CommandException(String.valueOf(e.getMessage()), e);
        }
    }

    private void print(String text) {
        PrintWriter out = spec.commandLine().getOut();
        out.print(text);
        out.flush();
    }
}

package io.davit.e2e.kubernetes;

import static io.davit.e2e.Terminal.quote;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.e2e.Checkout;
import io.davit.e2e.RunningCommand;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/**
 * Runs the same pods on Kubernetes' kubelet and on the built-in node, and compares their statuses, warnings, signals
 * and logs. The last observations are saved in {@code target/kubelet-comparison}, for {@code diff -r}.
 */
@Tag("e2e")
class KubeletComparisonIT {

    private static final String LOG_COMMANDS = """
            kubectl logs hosts-file
            kubectl logs hosts-file-of-node
            kubectl logs termination-messages -c tail --tail 3 --timestamps | sed 's/^[^ ]*/TIME/'
            kubectl logs termination-messages -c tail --limit-bytes 5
            kubectl logs termination-messages -c bytes | od -c
            kubectl logs termination-messages -c bytes --timestamps | wc
            kubectl logs deleted-before-start || true
            kubectl logs cannot-start -c image || true
            for link in /var/log/containers/resize_*; do echo "$link $(readlink -e "$link")"; done |
              sed -E 's/[0-9a-f]{64}/ID/; s/[0-9a-f-]{36}/UID/' | sort
            """;

    private final Set<String> performedActions = new HashSet<>();

    @Test
    void builtInNodeMatchesKubeletPodBehavior(@TempDir Path temp) throws Exception {
        Node kubelet = new Node(temp.resolve("kubelet"));
        Node builtIn = new Node(temp.resolve("davit"));
        try (AutoCloseable _ = kubelet::stop;
                AutoCloseable _ = builtIn::stop) {
            builtIn.startWithoutControlPlane(System.getProperty("kubernetes.newest"));
            try (RunningCommand davit =
                    builtIn.spawn("""
                    cd %s; rm containerd/cni/*
                    exec %s up --runtime containerd --container-runtime-endpoint "$PWD/containerd/containerd.sock" \\
                      --eviction-hard= --resolv-conf /dev/null --kubeconfig "$KUBECONFIG"
                    """.formatted(quote(builtIn.directory()), Checkout.DAVIT_COMMAND))) {
                kubelet.start(System.getProperty("kubernetes.newest"));
                davit.awaitLine("Node node is ready");
                compare(kubelet, builtIn);
            }
        }
    }

    private void compare(Node kubelet, Node builtIn) throws Exception {
        List<PodScenario> scenarios = loadScenarios();
        for (Node node : List.of(kubelet, builtIn)) {
            node.run("mkdir " + PodScenario.JOURNAL_DIRECTORY);
            node.apply(scenarios.stream().map(PodScenario::manifest).collect(Collectors.joining("\n---\n")));
        }
        Node.eventually(() -> {
            Map<String, String> expected = advanceScenarios(kubelet, scenarios);
            Map<String, String> actual = advanceScenarios(builtIn, scenarios);
            assertThat(scenarios)
                    .allSatisfy(scenario -> assertThat(scenario.withoutKnownDifferences(actual))
                            .isEqualTo(scenario.withoutKnownDifferences(expected))
                            .containsPattern(scenario.expectedObservation()));
        });
        assertThat(builtIn.run(LOG_COMMANDS)).isEqualTo(kubelet.run(LOG_COMMANDS));
    }

    /** Observes the pods, and performs the actions that have become due. */
    private Map<String, String> advanceScenarios(Node node, List<PodScenario> scenarios) throws Exception {
        Map<String, String> observations = PodObservations.collect(node);
        Path saved = Files.createDirectories(
                Path.of("target/kubelet-comparison").resolve(node.directory().getFileName()));
        for (PodScenario scenario : scenarios) {
            String observation = observations.getOrDefault(scenario.name(), "");
            Files.writeString(saved.resolve(scenario.name()), observation + "\n");
            if (scenario.isActionDue(observation) && performedActions.add(node.directory() + "/" + scenario.name())) {
                node.run(scenario.actionCommand());
            }
        }
        return observations;
    }

    private static List<PodScenario> loadScenarios() throws IOException {
        String yaml = Files.readString(Path.of("src/test/resources/kubelet-comparison.yaml"));
        return JsonMapper.shared()
                .valueToTree(new KubernetesSerialization().unmarshal(yaml, Map.class))
                .propertyStream()
                .map(entry -> new PodScenario(entry.getKey(), entry.getValue()))
                .toList();
    }
}

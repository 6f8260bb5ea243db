package io.davit.bench;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

/**
 * Measures the latency that an admission webhook adds to a create, beyond its own round trip. The webhook runs in a
 * separate process, so that each call includes a process wake-up. The three measurements are interleaved, because a
 * machine's speed varies by more than their difference.
 */
public final class AdmissionBench {

    private static final String REVIEWED = "reviewed";
    private static final Duration TURN = Duration.ofMillis(150);
    private static final int TURNS = 45;

    /** One client alone would take minutes to warm up the server. */
    private static final int FIRST_CLIENTS = 16;

    private AdmissionBench() {}

    /** Medians in milliseconds. */
    private record Turn(double through, double without, double trip) {}

    /** Runs the benchmark and returns the result table. Prints a progress line for each step. */
    public static String run(BenchOptions options, PrintStream progress) throws IOException {
        try (WorkDirectory directory = new WorkDirectory()) {
            Path authority = directory.path().resolve("webhook.crt");
            List<String> command = new ArrayList<>(options.rawServer());
            command.add(authority.toString());
            try (SecuredServer server = SecuredServer.start(options, directory.path(), "server", 1, List.of());
                    ServerProcess webhook =
                            ServerProcess.start(command, directory.path().resolve("webhook.err"));
                    LoadTarget direct = new LoadTarget(webhook.address(), "", null, 1, new ProcessUsage(List.of()))) {
                register(server, webhook, authority);
                progress.println("  warming up");
                server.creates(options.slice().multipliedBy(4), REVIEWED, FIRST_CLIENTS);
                progress.println("  measuring");
                List<Turn> turns = new ArrayList<>();
                for (int i = 0; i < 2 * TURNS; i++) {
                    turns.add(turn(server, direct));
                }
                return table(turns.subList(TURNS, turns.size()));
            }
        }
    }

    private static void register(SecuredServer server, ServerProcess webhook, Path authority) throws IOException {
        server.send("/api/v1/namespaces", "{\"metadata\":{\"name\":\"" + REVIEWED + "\"}}")
                .block(LoadTarget.PATIENCE);
        server.send("/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations", """
                {"metadata":{"name":"bench"},"webhooks":[{"name":"bench.davit.io","sideEffects":"None","admissionReviewVersions":["v1"],\
                "namespaceSelector":{"matchLabels":{"kubernetes.io/metadata.name":"%s"}},"clientConfig":{"url":"%s","caBundle":"%s"},\
                "rules":[{"apiGroups":[""],"apiVersions":["v1"],"operations":["CREATE"],"resources":["configmaps"]}]}]}""".formatted(
                                REVIEWED,
                                webhook.address() + "/review",
                                Base64.getEncoder().encodeToString(Files.readAllBytes(authority))))
                .block(LoadTarget.PATIENCE);
    }

    private static Turn turn(SecuredServer server, LoadTarget webhook) {
        String object = new String(Payload.configMap("one"), StandardCharsets.UTF_8);
        byte[] review = ("{\"uid\":\"1\"," + object.substring(1)).getBytes(StandardCharsets.UTF_8);
        return new Turn(
                server.creates(TURN, REVIEWED, 1).percentile(0.5),
                server.creates(TURN, "default", 1).percentile(0.5),
                ClosedLoopLoad.run(webhook.usage(), 1, TURN, client -> webhook.create("/echo/review", review))
                        .percentile(0.5));
    }

    private static String table(List<Turn> turns) {
        return String.format(
                Locale.ROOT,
                "create through a webhook, 1 client: %.2f ms; without it %.2f, a round trip %.2f: %.2f ms more%n",
                median(turns, Turn::through),
                median(turns, Turn::without),
                median(turns, Turn::trip),
                median(turns, turn -> turn.through() - turn.without() - turn.trip()));
    }

    private static double median(List<Turn> turns, ToDoubleFunction<Turn> figure) {
        return SecurityBench.median(turns.stream().mapToDouble(figure).toArray());
    }
}

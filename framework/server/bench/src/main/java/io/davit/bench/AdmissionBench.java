package io.davit.bench;

import static io.davit.model.internal.Benchmarks.median;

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

/**
 * Measures the latency that an admission webhook adds to a create, beyond its own round trip. The webhook runs in a
 * separate process, so that each call includes a process wake-up. The three measurements are interleaved, because a
 * machine's speed varies by more than their difference.
 */
public final class AdmissionBench {

    private static final String WEBHOOK_NAMESPACE = "reviewed";
    private static final Duration ROUND_DURATION = Duration.ofMillis(150);
    private static final int ROUND_COUNT = 45;

    /** One client alone would take minutes to warm up the server. */
    private static final int WARMUP_CLIENTS = 16;

    private AdmissionBench() {}

    /** Medians in milliseconds. */
    private record Round(double withWebhookMillis, double withoutWebhookMillis, double roundTripMillis) {}

    /** Runs the benchmark and returns the result table. Prints a progress line for each step. */
    public static String run(BenchOptions options, PrintStream progress) throws IOException {
        try (WorkDirectory directory = new WorkDirectory()) {
            Path caFile = directory.path().resolve("webhook.crt");
            List<String> command = new ArrayList<>(options.baselineServerCommand());
            command.add(caFile.toString());
            try (SecuredServer server = SecuredServer.start(options, directory.path(), "server", 1, List.of());
                    ServerProcess webhook =
                            ServerProcess.start(command, directory.path().resolve("webhook.err"));
                    LoadTarget direct = new LoadTarget(webhook.address(), "", null, 1, new ProcessUsage(List.of()))) {
                registerWebhook(server, webhook, caFile);
                progress.println("  warming up");
                server.measureCreates(options.measurementTime().multipliedBy(4), WEBHOOK_NAMESPACE, WARMUP_CLIENTS);
                progress.println("  measuring");
                List<Round> rounds = new ArrayList<>();
                for (int i = 0; i < 2 * ROUND_COUNT; i++) {
                    rounds.add(runRound(server, direct));
                }
                return formatTable(rounds.subList(ROUND_COUNT, rounds.size()));
            }
        }
    }

    private static void registerWebhook(SecuredServer server, ServerProcess webhook, Path caFile) throws IOException {
        server.createAsAdmin("/api/v1/namespaces", "{\"metadata\":{\"name\":\"" + WEBHOOK_NAMESPACE + "\"}}")
                .block(LoadTarget.TIMEOUT);
        server.createAsAdmin("/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations", """
                {"metadata":{"name":"bench"},"webhooks":[{"name":"bench.davit.io","sideEffects":"None","admissionReviewVersions":["v1"],\
                "namespaceSelector":{"matchLabels":{"kubernetes.io/metadata.name":"%s"}},"clientConfig":{"url":"%s","caBundle":"%s"},\
                "rules":[{"apiGroups":[""],"apiVersions":["v1"],"operations":["CREATE"],"resources":["configmaps"]}]}]}""".formatted(
                                WEBHOOK_NAMESPACE,
                                webhook.address() + "/review",
                                Base64.getEncoder().encodeToString(Files.readAllBytes(caFile))))
                .block(LoadTarget.TIMEOUT);
    }

    private static Round runRound(SecuredServer server, LoadTarget webhook) {
        String object = new String(Payload.configMap("one"), StandardCharsets.UTF_8);
        byte[] review = ("{\"uid\":\"1\"," + object.substring(1)).getBytes(StandardCharsets.UTF_8);
        return new Round(
                server.measureCreates(ROUND_DURATION, WEBHOOK_NAMESPACE, 1).percentileMillis(0.5),
                server.measureCreates(ROUND_DURATION, "default", 1).percentileMillis(0.5),
                ClosedLoopLoad.run(webhook.usage(), 1, ROUND_DURATION, client -> webhook.create("/echo/review", review))
                        .percentileMillis(0.5));
    }

    private static String formatTable(List<Round> rounds) {
        return String.format(
                Locale.ROOT,
                "create through a webhook, 1 client: %.2f ms; without it %.2f, a round trip %.2f: %.2f ms more%n",
                median(rounds, Round::withWebhookMillis),
                median(rounds, Round::withoutWebhookMillis),
                median(rounds, Round::roundTripMillis),
                median(
                        rounds,
                        round -> round.withWebhookMillis() - round.withoutWebhookMillis() - round.roundTripMillis()));
    }
}

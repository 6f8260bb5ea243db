package io.davit.bench;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.DoubleSupplier;
import java.util.stream.Stream;

/**
 * What security costs: an API server beside one without it. The two take turns, because a machine's speed varies all the time, and the medians
 * count.
 */
public final class SecurityBench {

    private static final int TURNS = 7;

    /**
     * Turns that do not count. A server that has just started is slow, encryption above all, until the JVM has compiled its code; the server beside it
     * may have run for minutes.
     */
    private static final int FIRST_TURNS = 20;

    /** One client alone would take minutes to warm up the call of a webhook, and the figure is about tenths of a millisecond. */
    private static final int FIRST_REVIEWS = 30;

    private static final int CLIENTS = 16;
    private static final int FEW = 10;
    private static final int MANY = 10_000;
    private static final String REVIEWED = "reviewed";

    private final BenchOptions options;
    private final PrintStream progress;
    private final Path directory;
    private final StringBuilder table = new StringBuilder();

    private SecurityBench(BenchOptions options, PrintStream progress, Path directory) {
        this.options = options;
        this.progress = progress;
        this.directory = directory;
    }

    /** The table; progress gets a line for each step. */
    public static String run(BenchOptions options, PrintStream progress) throws IOException {
        Path directory = Files.createTempDirectory("davit-bench");
        try {
            return new SecurityBench(options, progress, directory).run();
        } finally {
            try (Stream<Path> files = Files.walk(directory)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }

    private String run() throws IOException {
        try (SecuredServer plain = start("plain", FEW)) {
            try (SecuredServer bound = start("bound", MANY)) {
                compare("consistent GET, 10,000 role bindings", "10", () -> reads(bound), () -> reads(plain));
            }
            try (SecuredServer encrypted = start("encrypted", FEW, "--encryption-provider-config", encryption())) {
                compare("create, encrypted at rest", "plain", () -> creates(encrypted), () -> creates(plain));
            }
            String log = directory.resolve("audit.log").toString();
            try (SecuredServer audited =
                    start("audited", FEW, "--audit-policy-file", policy(), "--audit-log-path", log)) {
                compare("create, audited at the level Metadata", "not", () -> creates(audited), () -> creates(plain));
                compare("consistent GET, the same", "not", () -> reads(audited), () -> reads(plain));
            }
            review(plain);
        }
        return table.toString();
    }

    private SecuredServer start(String name, int bindings, String... arguments) {
        progress.println("  " + name);
        return SecuredServer.start(options, directory, name, bindings, List.of(arguments));
    }

    private double reads(SecuredServer server) {
        return server.reads(options).perCpuSecond();
    }

    private double creates(SecuredServer server) {
        return server.creates(options, "default", CLIENTS).perCpuSecond();
    }

    /** Both per second of the server's CPU time, and the first as a part of the second. */
    private void compare(String title, String beside, DoubleSupplier with, DoubleSupplier without) {
        double[][] rates = turns(List.of(with, without));
        table.append(String.format(
                Locale.ROOT,
                "%-40s %,9.0f per CPU-second %,9.0f %-6s %6.2f×%n",
                title,
                median(rates[0]),
                median(rates[1]),
                beside,
                median(rates[0]) / median(rates[1])));
    }

    /**
     * A create that a webhook is asked about, beside one that it is not asked about and a call of the webhook. The webhook has a process of its own, so that both
     * calls have to wake another one.
     */
    private void review(SecuredServer server) throws IOException {
        progress.println("  webhook");
        Path authority = directory.resolve("webhook.crt");
        List<String> command = new ArrayList<>(options.rawServer());
        command.add(authority.toString());
        try (ServerProcess webhook = ServerProcess.start(command, directory.resolve("webhook.err"));
                Target direct = new Target(webhook.address(), "", null, 1, new Usage(List.of()))) {
            server.send("/api/v1/namespaces", "{\"metadata\":{\"name\":\"" + REVIEWED + "\"}}")
                    .block(Target.PATIENCE);
            server.send("/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations", """
                    {"metadata":{"name":"bench"},"webhooks":[{"name":"bench.davit.io","sideEffects":"None","admissionReviewVersions":["v1"],\
                    "namespaceSelector":{"matchLabels":{"kubernetes.io/metadata.name":"%s"}},"clientConfig":{"url":"%s","caBundle":"%s"},\
                    "rules":[{"apiGroups":[""],"apiVersions":["v1"],"operations":["CREATE"],"resources":["configmaps"]}]}]}""".formatted(
                                    REVIEWED,
                                    webhook.address() + "/review",
                                    Base64.getEncoder().encodeToString(Files.readAllBytes(authority))))
                    .block(Target.PATIENCE);
            byte[] review = ("{\"uid\":\"1\","
                            + new String(Payload.configMap("one"), StandardCharsets.UTF_8).substring(1))
                    .getBytes(StandardCharsets.UTF_8);
            for (int turn = 0; turn < FIRST_REVIEWS; turn++) {
                server.creates(options, REVIEWED, CLIENTS);
            }
            double[][] times = turns(List.of(
                    () -> server.creates(options, REVIEWED, 1).percentile(0.5),
                    () -> server.creates(options, "default", 1).percentile(0.5),
                    () -> Load.run(
                                    direct.usage(),
                                    1,
                                    SecuredServer.turn(options),
                                    client -> direct.create("/echo/review", review))
                            .percentile(0.5)));
            double through = median(times[0]);
            double without = median(times[1]);
            double trip = median(times[2]);
            table.append(String.format(
                    Locale.ROOT,
                    "%-40s %9.2f ms; without it %.2f, a round trip %.2f: %.2f ms more%n",
                    "create through a webhook, 1 client",
                    through,
                    without,
                    trip,
                    through - without - trip));
        }
    }

    /** What each has measured in its turns. */
    private static double[][] turns(List<DoubleSupplier> measured) {
        double[][] results = new double[measured.size()][TURNS];
        for (int turn = -FIRST_TURNS; turn < TURNS; turn++) {
            for (int i = 0; i < results.length; i++) {
                double result = measured.get(i).getAsDouble();
                if (turn >= 0) {
                    results[i][turn] = result;
                }
            }
        }
        return results;
    }

    private static double median(double[] values) {
        double[] sorted = values.clone();
        Arrays.sort(sorted);
        return sorted[sorted.length / 2];
    }

    private String encryption() throws IOException {
        return write("encryption.yaml", """
                apiVersion: apiserver.config.k8s.io/v1
                kind: EncryptionConfiguration
                resources:
                - resources: [configmaps]
                  providers:
                  - aesgcm: {keys: [{name: bench, secret: %s}]}
                  - identity: {}
                """.formatted(Base64.getEncoder().encodeToString(new byte[32])));
    }

    private String policy() throws IOException {
        return write("audit.yaml", "apiVersion: audit.k8s.io/v1\nkind: Policy\nrules: [{level: Metadata}]\n");
    }

    private String write(String name, String text) throws IOException {
        Path file = Files.writeString(directory.resolve(name), text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        return file.toString();
    }
}

package io.davit.bench;

import static io.davit.model.internal.Benchmarks.median;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.function.DoubleSupplier;

/**
 * Measures the cost of security features by comparing API servers with and without them. The runs are interleaved and
 * medians are reported, because a machine's speed varies.
 */
public final class SecurityBench {

    private static final int ROUND_COUNT = 7;

    /**
     * The number of warm-up rounds. A new server is slow until JIT compilation is done, especially with encryption,
     * while the other server may have run for minutes.
     */
    private static final int WARMUP_ROUNDS = 20;

    private static final int CLIENT_COUNT = 16;
    private static final int SMALL_BINDING_COUNT = 10;
    private static final int LARGE_BINDING_COUNT = 10_000;

    private final BenchOptions options;
    private final PrintStream progress;
    private final Path directory;
    private final StringBuilder table = new StringBuilder();

    private SecurityBench(BenchOptions options, PrintStream progress, Path directory) {
        this.options = options;
        this.progress = progress;
        this.directory = directory;
    }

    /** Runs the benchmark and returns the result table. Prints a progress line for each step. */
    public static String run(BenchOptions options, PrintStream progress) throws IOException {
        try (WorkDirectory directory = new WorkDirectory()) {
            return new SecurityBench(options, progress, directory.path()).run();
        }
    }

    private String run() throws IOException {
        try (SecuredServer plain = startServer("plain", SMALL_BINDING_COUNT)) {
            try (SecuredServer bound = startServer("bound", LARGE_BINDING_COUNT)) {
                compareRates(
                        "consistent GET, 10,000 role bindings",
                        "10",
                        () -> measureReads(bound),
                        () -> measureReads(plain));
            }
            try (SecuredServer encrypted = startServer(
                    "encrypted", SMALL_BINDING_COUNT, "--encryption-provider-config", writeEncryptionConfig())) {
                compareRates(
                        "create, encrypted at rest",
                        "plain",
                        () -> measureCreates(encrypted),
                        () -> measureCreates(plain));
            }
            String log = directory.resolve("audit.log").toString();
            try (SecuredServer audited = startServer(
                    "audited",
                    SMALL_BINDING_COUNT,
                    "--audit-policy-file",
                    writeAuditPolicy(),
                    "--audit-log-path",
                    log)) {
                compareRates(
                        "create, audited at Metadata level",
                        "off",
                        () -> measureCreates(audited),
                        () -> measureCreates(plain));
                compareRates("consistent GET, audited", "off", () -> measureReads(audited), () -> measureReads(plain));
            }
        }
        return table.toString();
    }

    private SecuredServer startServer(String name, int bindingCount, String... arguments) {
        progress.println("  " + name);
        return SecuredServer.start(options, directory, name, bindingCount, List.of(arguments));
    }

    private double measureReads(SecuredServer server) {
        return server.measureReads(options).requestsPerCpuSecond();
    }

    private double measureCreates(SecuredServer server) {
        return server.measureCreates(SecuredServer.roundDuration(options), "default", CLIENT_COUNT)
                .requestsPerCpuSecond();
    }

    /** Reports both rates per second of server CPU time, and their ratio. */
    private void compareRates(
            String title, String baseline, DoubleSupplier withFeature, DoubleSupplier withoutFeature) {
        double[][] rates = runRounds(List.of(withFeature, withoutFeature));
        table.append(String.format(
                Locale.ROOT,
                "%-40s %,9.0f per CPU-second %,9.0f %-6s %6.2f×%n",
                title,
                median(rates[0]),
                median(rates[1]),
                baseline,
                median(rates[0]) / median(rates[1])));
    }

    /** Runs the measurements in interleaved rounds and returns their results. */
    private static double[][] runRounds(List<DoubleSupplier> measurements) {
        double[][] results = new double[measurements.size()][ROUND_COUNT];
        for (int round = -WARMUP_ROUNDS; round < ROUND_COUNT; round++) {
            for (int i = 0; i < results.length; i++) {
                double result = measurements.get(i).getAsDouble();
                if (round >= 0) {
                    results[i][round] = result;
                }
            }
        }
        return results;
    }

    private String writeEncryptionConfig() throws IOException {
        return writeFile("encryption.yaml", """
                apiVersion: apiserver.config.k8s.io/v1
                kind: EncryptionConfiguration
                resources:
                - resources: [configmaps]
                  providers:
                  - aesgcm: {keys: [{name: bench, secret: %s}]}
                  - identity: {}
                """.formatted(Base64.getEncoder().encodeToString(new byte[32])));
    }

    private String writeAuditPolicy() throws IOException {
        return writeFile("audit.yaml", "apiVersion: audit.k8s.io/v1\nkind: Policy\nrules: [{level: Metadata}]\n");
    }

    private String writeFile(String name, String text) throws IOException {
        Path file = Files.writeString(directory.resolve(name), text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        return file.toString();
    }
}

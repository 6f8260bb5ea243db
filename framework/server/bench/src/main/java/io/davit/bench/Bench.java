package io.davit.bench;

import java.io.IOException;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.lang.management.OperatingSystemMXBean;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The end-to-end benchmark. Starts an API server in a separate process, loads it over TLS with token authentication,
 * and prints the results next to HTTP and fsync baselines from the same run.
 *
 * <p>It uses only loopback and one temporary directory, and stops by itself. Client and server share the machine, so
 * ratios are more meaningful than absolute values.
 */
public final class Bench {

    private static final int CONNECTION_COUNT = 64;
    private static final int CLIENT_COUNT = 16;
    private static final int LIST_CLIENT_COUNT = 4;
    private static final int SMALL_FANOUT_WATCHER_COUNT = 100;

    private static final Duration FULL_LIST_TIMEOUT = Duration.ofMinutes(5);

    private final BenchOptions options;
    private final PrintStream progress;
    private final Path directory;
    private final BenchResults davitResults = new BenchResults();
    private final BenchResults baselineResults = new BenchResults();
    private @Nullable BenchResults peerResults;
    private String peerErrors = "";

    private Bench(BenchOptions options, PrintStream progress, Path directory) {
        this.options = options;
        this.progress = progress;
        this.directory = directory;
    }

    /**
     * Runs all measurements.
     *
     * @param progress receives a line for each step
     * @return the result table
     * @throws BenchException if a server fails to start or returns an unexpected response
     */
    public static String run(BenchOptions options, PrintStream progress) {
        return run(options, progress, false);
    }

    /** Measures only the first creates of a new server, under uninterrupted load. */
    public static String runColdStart(BenchOptions options, PrintStream progress) {
        return run(options, progress, true);
    }

    private static String run(BenchOptions options, PrintStream progress, boolean cold) {
        try (WorkDirectory directory = new WorkDirectory()) {
            return new Bench(options, progress, directory.path()).run(cold);
        } catch (IOException e) {
            throw new BenchException("cannot create or delete a temporary directory: " + e.getMessage(), e);
        }
    }

    private String run(boolean cold) {
        String machine = describeMachine();
        BenchOptions.Peer other = options.peer();
        boolean useCustomResources = other != null && !supportsConfigMaps(other);
        try (ServerProcess baselineServer = startBaselineServer();
                LoadTarget baselineTarget = new LoadTarget(
                        baselineServer.address(),
                        "raw",
                        readFile(directory.resolve("raw.crt")),
                        CONNECTION_COUNT,
                        baselineServer.usage())) {
            measureFirstResponse(
                    baselineTarget, "/bytes/2", baselineServer, baselineResults, Measurement.STARTUP_EMPTY);
            copyResult(baselineResults, Measurement.STARTUP_EMPTY, Measurement.STARTUP_WITH_DATA);
            warmUpClient(baselineServer, baselineTarget);
            if (cold) {
                measureColdStart(useCustomResources);
            } else {
                measureDavit(baselineServer, baselineTarget, useCustomResources);
            }
        }
        String kinds = useCustomResources
                ? "the peer has no ConfigMaps: both servers got custom resources, and ran no controllers\n"
                : "";
        return machine + kinds + ResultTable.render(davitResults, baselineResults, peerResults) + peerErrors;
    }

    /** Warms up the client, so that its JIT compilation does not penalize only the first server. */
    private void warmUpClient(ServerProcess baselineServer, LoadTarget target) {
        progress.println("warming up the client");
        byte[] object = Payload.configMap("object-0000000");
        ClosedLoopLoad.run(
                baselineServer.usage(),
                CLIENT_COUNT,
                options.measurementTime().multipliedBy(3),
                client -> client % 2 == 0 ? target.get("/bytes/" + object.length) : target.create("/echo", object));
    }

    private static boolean supportsConfigMaps(BenchOptions.Peer peer) {
        try (LoadTarget target = new LoadTarget(peer.address(), peer.credentials(), 1, new ProcessUsage(List.of()))) {
            return target.pathExists("/api/v1/namespaces/default/configmaps?limit=1");
        } catch (BenchException e) {
            throw e;
        } catch (RuntimeException e) {
            throw new BenchException("cannot reach the peer at " + peer.address() + ": " + e.getMessage(), e);
        }
    }

    /** Describes the machine and its background load. */
    private static String describeMachine() {
        OperatingSystemMXBean system = ManagementFactory.getOperatingSystemMXBean();
        int processors = system.getAvailableProcessors();
        double busy = system.getSystemLoadAverage();
        String text = String.format(
                Locale.ROOT, "Java %s, %d CPUs, load %.1f at the start", Runtime.version(), processors, busy);
        return text + (busy > processors / 2.0 ? ": other processes may skew these results\n" : "\n");
    }

    private String createToken() {
        String token = HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong());
        writeFile(directory.resolve("tokens.csv"), token + ",bench,bench,\"system:masters\"\n");
        return token;
    }

    private void measureColdStart(boolean useCustomResources) {
        SampleObjects samples = SampleObjects.of(useCustomResources);
        String token = createToken();
        try (ServerProcess server = startServerUnderTest(useCustomResources);
                LoadTarget target = newLoadTarget(server, token)) {
            measureFirstResponse(target, "/api/v1/namespaces", server, davitResults, Measurement.STARTUP_EMPTY);
            waitForServerToSettle();
            InterleavedLoadScheduler loadScheduler = new InterleavedLoadScheduler(options.peer() == null ? 1 : 2);
            BenchSuite suite =
                    new BenchSuite(target, samples, options, options.objectCount(), loadScheduler, progress, () -> 0);
            BenchResults measured = runWithPeer(suite, samples, loadScheduler, BenchSuite::runColdStart);
            for (Measurement measurement : Measurement.values()) {
                measured.get(measurement).ifPresent(value -> davitResults.put(measurement, value));
            }
        }
    }

    private void measureDavit(ServerProcess baselineServer, LoadTarget baselineTarget, boolean useCustomResources) {
        SampleObjects samples = SampleObjects.of(useCustomResources);
        progress.println("Davit");
        String token = createToken();
        measureRestarts(token);
        measureCrds(token);
        try (ServerProcess server = startServerUnderTest(useCustomResources);
                LoadTarget target = newLoadTarget(server, token)) {
            measureFirstResponse(target, "/api/v1/namespaces", server, davitResults, Measurement.STARTUP_EMPTY);
            waitForServerToSettle();
            davitResults.put(Measurement.MEMORY_IDLE, server.usage().residentBytes() / 1e6);
            baselineResults.put(Measurement.MEMORY_IDLE, baselineServer.usage().residentBytes() / 1e6);
            InterleavedLoadScheduler loadScheduler = new InterleavedLoadScheduler(options.peer() == null ? 1 : 2);
            BenchSuite suite = new BenchSuite(
                    target,
                    samples,
                    options,
                    options.objectCount(),
                    loadScheduler,
                    progress,
                    () -> HeapProbe.measureLiveBytes(server.pid()));
            BenchResults measured = runWithPeer(suite, samples, loadScheduler, BenchSuite::run);
            for (Measurement measurement : Measurement.values()) {
                measured.get(measurement).ifPresent(value -> davitResults.put(measurement, value));
                suite.resultsBeforePrefill()
                        .get(measurement)
                        .ifPresent(value -> baselineResults.put(measurement, value));
            }
            davitResults.put(
                    Measurement.LONGEST_GC_PAUSE,
                    GcPauses.maxPauseMillis(
                            readFile(directory.resolve("gc.log")).lines()));
            double bytesPerObject = davitResults.get(Measurement.LIST_SIZE).orElseThrow() * 1e6 / suite.objectCount();
            baselineResults.put(Measurement.HEAP_PER_OBJECT, bytesPerObject);
        }
        progress.println("  restarting with all objects");
        try (ServerProcess server = startServerUnderTest(useCustomResources);
                LoadTarget target = newLoadTarget(server, token)) {
            target.getBodyLength(samples.collectionPath()).block(FULL_LIST_TIMEOUT);
            waitForServerToSettle();
            davitResults.put(Measurement.MEMORY_RESTARTED, server.usage().residentBytes() / 1e6);
        }
        measureBaseline(baselineServer, baselineTarget, (int)
                baselineResults.get(Measurement.HEAP_PER_OBJECT).orElseThrow());
    }

    private BenchResults runWithPeer(
            BenchSuite suite,
            SampleObjects samples,
            InterleavedLoadScheduler loadScheduler,
            Consumer<BenchSuite> load) {
        BenchOptions.Peer other = options.peer();
        if (other == null) {
            load.accept(suite);
            return suite.results();
        }
        progress.println("  alternating with the peer at " + other.address());
        PeerServerBench run = new PeerServerBench(other, samples, options, loadScheduler, progress, load);
        try (run) {
            load.accept(suite);
            peerResults = run.awaitResults();
        }
        peerErrors = run.problems();
        return suite.results();
    }

    private void measureCrds(String token) {
        progress.println("  " + options.crdCount() + " large CRDs");
        try (ServerProcess server = startDavit(directory.resolve("definitions"));
                LoadTarget target = newLoadTarget(server, token)) {
            new LargeCrds().create(target, options.crdCount());
            waitForServerToSettle();
            waitForServerToSettle(); // the garbage collector first waits for the process to be idle
            davitResults.put(Measurement.MEMORY_WITH_CRDS, server.usage().residentBytes() / 1e6);
            davitResults.put(Measurement.CRD_COUNT, options.crdCount());
        }
    }

    /** Measures the median startup time with existing data. */
    private void measureRestarts(String token) {
        progress.println("  starting " + (options.startCount() + 1) + " times");
        double[] seconds = new double[options.startCount()];
        for (int start = -1; start < options.startCount(); start++) {
            try (ServerProcess server = startDavit(directory.resolve("restarted"));
                    LoadTarget target = newLoadTarget(server, token)) {
                BenchResults once = new BenchResults();
                measureFirstResponse(target, "/api/v1/namespaces", server, once, Measurement.STARTUP_WITH_DATA);
                if (start >= 0) {
                    seconds[start] = once.get(Measurement.STARTUP_WITH_DATA).orElseThrow();
                }
            }
        }
        Arrays.sort(seconds);
        davitResults.put(Measurement.STARTUP_WITH_DATA, seconds[seconds.length / 2]);
    }

    private void measureBaseline(ServerProcess baselineServer, LoadTarget target, int objectBytes) {
        progress.println("baseline");
        progress.println("  raw server");
        String object = "/bytes/" + objectBytes;
        ClosedLoopLoad.run(
                baselineServer.usage(), CLIENT_COUNT, options.measurementTime(), client -> target.get(object));
        LoadResult get = ClosedLoopLoad.run(
                baselineServer.usage(), CLIENT_COUNT, options.measurementTime(), client -> target.get(object));
        baselineResults.put(Measurement.GET_RATE, get.requestsPerSecond());
        baselineResults.put(Measurement.GET_CPU, get.requestsPerCpuSecond());
        baselineResults.put(Measurement.GET_P50, get.percentileMillis(0.5));
        baselineResults.put(Measurement.GET_P99, get.percentileMillis(0.99));
        byte[] sent = Payload.configMap("object-0000000");
        baselineResults.put(
                Measurement.CREATE_CPU,
                ClosedLoopLoad.run(
                                baselineServer.usage(),
                                CLIENT_COUNT,
                                options.measurementTime(),
                                client -> target.create("/echo", sent))
                        .requestsPerCpuSecond());
        String page = "/bytes/" + 500L * objectBytes;
        LoadResult pages = ClosedLoopLoad.run(
                baselineServer.usage(), LIST_CLIENT_COUNT, options.measurementTime(), client -> target.get(page));
        baselineResults.put(Measurement.LIST_PAGES, pages.requestsPerSecond());
        baselineResults.put(Measurement.LIST_PAGES_CPU, pages.requestsPerCpuSecond());
        String fullListPath =
                "/bytes/" + (long) (davitResults.get(Measurement.LIST_SIZE).orElseThrow() * 1e6);
        baselineResults.put(
                Measurement.LIST_ALL,
                ClosedLoopLoad.run(
                                baselineServer.usage(),
                                1,
                                options.measurementTime(),
                                client -> target.getBodyLength(fullListPath))
                        .percentileMillis(0));
        byte[] line = (new String(sent, StandardCharsets.UTF_8) + "\n").getBytes(StandardCharsets.UTF_8);
        baselineResults.put(
                Measurement.WATCH_EMPTY_CPU,
                measureFanout(
                                target,
                                SMALL_FANOUT_WATCHER_COUNT,
                                options.measurementTime().dividedBy(2),
                                line)
                        .cpuMicrosPerDelivery());
        WatchFanoutResults.addTo(
                baselineResults, measureFanout(target, options.watcherCount(), options.measurementTime(), line));
        baselineResults.put(Measurement.MEMORY_LOADED, baselineServer.usage().residentBytes() / 1e6);
        progress.println("  fsync baseline");
        byte[] entry = new byte[objectBytes];
        baselineResults.put(
                Measurement.CREATE_1,
                FsyncBaseline.run(directory, entry, 1, options.measurementTime())
                        .requestsPerSecond());
        baselineResults.put(
                Measurement.CREATE_16,
                FsyncBaseline.run(directory, entry, CLIENT_COUNT, options.measurementTime())
                        .requestsPerSecond());
        baselineResults.put(
                Measurement.CREATE_64,
                FsyncBaseline.run(directory, entry, CONNECTION_COUNT, options.measurementTime())
                        .requestsPerSecond());
        useAsBaseline(Measurement.GET_HTTP2_RATE, Measurement.GET_RATE);
        useAsBaseline(Measurement.GET_HTTP2_CPU, Measurement.GET_CPU);
        useAsBaseline(Measurement.GET_FULL_RATE, Measurement.GET_RATE);
        useAsBaseline(Measurement.GET_FULL_CPU, Measurement.GET_CPU);
        useAsBaseline(Measurement.CREATE_FULL_16, Measurement.CREATE_16);
        useAsBaseline(Measurement.CREATE_FULL_1, Measurement.CREATE_1);
        useAsBaseline(Measurement.CREATE_FULL_CPU, Measurement.CREATE_CPU);
        useAsBaseline(Measurement.WATCH_FULL_CPU, Measurement.WATCH_EMPTY_CPU);
        useAsBaseline(Measurement.APPLY_16, Measurement.UPDATE_16);
        useAsBaseline(Measurement.APPLY_CPU, Measurement.UPDATE_CPU);
        baselineResults
                .get(Measurement.CREATE_16)
                .ifPresent(value -> baselineResults.put(Measurement.UPDATE_16, value));
        baselineResults
                .get(Measurement.CREATE_CPU)
                .ifPresent(value -> baselineResults.put(Measurement.UPDATE_CPU, value));
        useAsBaseline(Measurement.CREATE_WITH_CEL_RULES, Measurement.CREATE_WITHOUT_CEL_RULES);
        useAsBaseline(Measurement.LIST_TABLE, Measurement.LIST_ALL);
        useAsBaseline(Measurement.LIST_PROTOBUF, Measurement.LIST_ALL);
        useAsBaseline(Measurement.MEMORY_RESTARTED, Measurement.MEMORY_LOADED);
        useAsBaseline(Measurement.MEMORY_WITH_CRDS, Measurement.MEMORY_IDLE);
    }

    /** Uses another of Davit's measurements as the baseline. */
    private void useAsBaseline(Measurement measurement, Measurement other) {
        davitResults.get(other).ifPresent(value -> baselineResults.put(measurement, value));
    }

    private static WatchFanoutBench.Result measureFanout(LoadTarget target, int watchers, Duration time, byte[] line) {
        return WatchFanoutBench.run(target, "/watch", watchers, time, event -> target.create("/events", line));
    }

    private ServerProcess startBaselineServer() {
        List<String> command = new ArrayList<>(options.baselineServerCommand());
        command.add(directory.resolve("raw.crt").toString());
        return ServerProcess.start(command, directory.resolve("raw.err"));
    }

    /**
     * Starts the server under test.
     *
     * @param withoutControllers whether to disable the controllers, which would watch every written object, to match a CRD-only
     *     server
     */
    private ServerProcess startServerUnderTest(boolean withoutControllers) {
        List<String> command = new ArrayList<>(options.serverCommand());
        command.add(1, "-Xlog:gc:file=" + directory.resolve("gc.log") + "::filecount=0");
        command.addAll(options.storeFlags());
        if (withoutControllers) {
            command.addAll(List.of("--controllers=", "--nodes=0"));
        }
        return startDavit(command, directory.resolve("data"));
    }

    private ServerProcess startDavit(Path data) {
        return startDavit(options.serverCommand(), data);
    }

    private ServerProcess startDavit(List<String> server, Path data) {
        List<String> command = new ArrayList<>(server);
        command.addAll(List.of(
                "--data",
                data.toString(),
                "--port",
                "0",
                "--kubeconfig",
                directory.resolve("kubeconfig").toString(),
                "--token-auth-file",
                directory.resolve("tokens.csv").toString()));
        return ServerProcess.start(command, directory.resolve("davit.err"));
    }

    private LoadTarget newLoadTarget(ServerProcess server, String token) {
        return new LoadTarget(
                server.address(), token, readCaData(directory.resolve("kubeconfig")), CONNECTION_COUNT, server.usage());
    }

    private static void measureFirstResponse(
            LoadTarget target, String path, ServerProcess server, BenchResults results, Measurement measurement) {
        target.get(path).block(LoadTarget.TIMEOUT);
        results.put(measurement, (System.nanoTime() - server.startNanos()) / 1e9);
    }

    /** Returns the CA certificate in a kubeconfig. */
    private static @Nullable String readCaData(Path kubeconfig) {
        String key = "certificate-authority-data:";
        return readFile(kubeconfig)
                .lines()
                .map(String::strip)
                .filter(line -> line.startsWith(key))
                .map(line -> new String(
                        Base64.getDecoder().decode(line.substring(key.length()).strip()), StandardCharsets.US_ASCII))
                .findFirst()
                .orElseThrow(() -> new BenchException(kubeconfig + " contains no CA certificate"));
    }

    private static void copyResult(BenchResults results, Measurement from, Measurement to) {
        results.get(from).ifPresent(value -> results.put(to, value));
    }

    /**
     * Waits for a new server to finish its background work and release memory, before memory is measured. A short run
     * does not wait as long.
     */
    private void waitForServerToSettle() {
        try {
            Thread.sleep(options.measurementTime().multipliedBy(2));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new BenchException("interrupted", e);
        }
    }

    private static String readFile(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new BenchException("cannot read " + file + ": " + e.getMessage(), e);
        }
    }

    private static void writeFile(Path file, String text) {
        try {
            Files.writeString(file, text);
        } catch (IOException e) {
            throw new BenchException("cannot write " + file + ": " + e.getMessage(), e);
        }
    }
}

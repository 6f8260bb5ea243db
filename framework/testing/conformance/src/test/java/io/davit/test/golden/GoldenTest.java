package io.davit.test.golden;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.davit.storage.Store;
import io.davit.storage.memory.MemoryStore;
import io.davit.test.TestControllers;
import io.davit.test.golden.GoldenRun.Problem;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.FileSystemAlreadyExistsException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;

/**
 * Replays the golden cases over HTTPS against an API server in this JVM. It runs those that need controllers if
 * {@link TestControllers} is on the class path, and otherwise the rest.
 *
 * <p>{@code known-failures.txt} lists the steps that still differ; any other difference fails the build. A listed step
 * that passes is reported. It fails only with {@code -Dgolden.strict=true}, because some depend on the machine's load.
 *
 * <p>{@code target/golden-report.txt} has each case's result. {@code -Dgolden=write/,crd/table-columns} runs only
 * cases whose names contain one of these strings.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
public class GoldenTest {

    /** Cases spend more time waiting than computing. */
    private static final int CONCURRENCY = 12;

    private static final Semaphore CONCURRENCY_PERMITS = new Semaphore(CONCURRENCY, true);

    private static final boolean STRICT = Boolean.getBoolean("golden.strict");

    private static final Duration STEP_TIMEOUT = Duration.ofMinutes(2);

    private static final Map<String, List<Problem>> PROBLEMS_BY_CASE = new ConcurrentSkipListMap<>();

    private static final List<TestControllers> CONTROLLERS = ServiceLoader.load(TestControllers.class).stream()
            .map(ServiceLoader.Provider::get)
            .toList();

    private GoldenServer goldenServer;
    private Path goldenRoot;
    private KnownFailures knownFailures;
    private Set<String> isolatedCases;

    @BeforeAll
    void startServer() throws Exception {
        goldenRoot = goldenDirectory();
        List<String> listed = new ArrayList<>(Files.readAllLines(goldenRoot.resolve("known-failures.txt")));
        listed.addAll(storeSpecificDifferences());
        knownFailures = KnownFailures.parse(listed);
        isolatedCases = readLines("alone.txt");
        goldenServer = new GoldenServer(createStore(), goldenRoot.resolve("users.csv"), CONTROLLERS);
    }

    protected Store createStore() throws IOException {
        return MemoryStore.create();
    }

    /** Further lines as in {@code known-failures.txt}. */
    protected List<String> storeSpecificDifferences() {
        return List.of();
    }

    @AfterAll
    void stopServerAndWriteReport() throws Exception {
        goldenServer.close();
        GoldenReport.write(Path.of("target", "golden-report.txt"), PROBLEMS_BY_CASE);
    }

    @TestFactory
    Stream<DynamicTest> responsesMatchRecordedKubeApiserverResponses() throws Exception {
        return replay(each -> !each.usesKubectl());
    }

    @Tag("e2e")
    @TestFactory
    Stream<DynamicTest> kubectlOutputMatchesRecording() throws Exception {
        assertTrue(Kubectl.isInstalled(), "kubectl is not on the PATH");
        return replay(GoldenCase::usesKubectl);
    }

    private Stream<DynamicTest> replay(Predicate<GoldenCase> included) throws IOException {
        List<GoldenCase> cases = GoldenCase.loadAll(goldenRoot).stream()
                .filter(each -> each.isApiOnly() == CONTROLLERS.isEmpty() && isSelected(each.name()))
                .filter(included)
                .toList();
        Map<GoldenCase, Future<List<Problem>>> running = new LinkedHashMap<>();
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
        for (GoldenCase each : cases) {
            if (!knownFailures.containsAllSteps(each.name())) {
                running.put(each, threads.submit(() -> run(each)));
            }
        }
        threads.shutdown();
        return cases.stream()
                .map(each -> dynamicTest(each.name(), () -> verify(each, Optional.ofNullable(running.get(each)))));
    }

    @Test
    void knownFailuresAndIsolatedCasesAllExist() throws Exception {
        List<GoldenCase> cases = GoldenCase.loadAll(goldenRoot);
        Set<String> names = new TreeSet<>(isolatedCases);
        cases.forEach(each -> names.remove(each.name()));
        names.addAll(knownFailures.findStaleEntries(cases));
        if (!names.isEmpty()) {
            fail("no such cases or steps, delete them: " + names);
        }
    }

    /** An exclusive case acquires all permits, so it may advance the clock. */
    private List<Problem> run(GoldenCase golden) throws Exception {
        boolean isolated = isolatedCases.contains(golden.name());
        int required = isolated ? CONCURRENCY : 1;
        CONCURRENCY_PERMITS.acquire(required);
        try {
            return GoldenRun.replay(
                    goldenServer.client(),
                    golden,
                    STEP_TIMEOUT,
                    isolated ? goldenServer::advanceClock : by -> {},
                    step -> knownFailures.contains(golden.name(), step));
        } finally {
            CONCURRENCY_PERMITS.release(required);
        }
    }

    private void verify(GoldenCase golden, Optional<Future<List<Problem>>> run) throws Exception {
        assumeTrue(run.isPresent(), "known to fail");
        List<Problem> problems = new ArrayList<>();
        try {
            problems.addAll(run.orElseThrow().get());
        } catch (ExecutionException e) {
            problems.add(new Problem("", "did not finish: " + e.getCause()));
        }
        PROBLEMS_BY_CASE.put(golden.name(), problems);
        reportUnexpectedPasses(golden, problems);
        List<Problem> unexpected = withoutKnownFailures(golden, problems);
        if (!unexpected.isEmpty()) {
            String lines = unexpected.stream().map(Problem::toString).collect(Collectors.joining("\n  "));
            fail(golden.name() + ": " + golden.description() + "\n  " + lines);
        }
    }

    private List<Problem> withoutKnownFailures(GoldenCase golden, List<Problem> problems) {
        return problems.stream()
                .filter(each -> !knownFailures.contains(golden.name(), each.step()))
                .toList();
    }

    private void reportUnexpectedPasses(GoldenCase golden, List<Problem> problems) {
        List<String> passing = new ArrayList<>(knownFailures.failingSteps(golden.name()));
        problems.forEach(each -> passing.remove(each.step()));
        if (!passing.isEmpty()) {
            String advice = golden.name() + " passes now at " + passing + ": delete it from known-failures.txt";
            if (STRICT) {
                fail(advice);
            }
            System.out.println(advice);
        }
    }

    private static boolean isSelected(String name) {
        String desired = System.getProperty("golden", "");
        return Stream.of(desired.split(",")).anyMatch(name::contains);
    }

    private Set<String> readLines(String file) throws Exception {
        Path list = goldenRoot.resolve(file);
        Set<String> names = new TreeSet<>();
        if (Files.exists(list)) {
            Files.readAllLines(list).stream()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .forEach(names::add);
        }
        return names;
    }

    private static Path goldenDirectory() throws URISyntaxException, IOException {
        URI users = Objects.requireNonNull(GoldenTest.class.getResource("/golden/users.csv"))
                .toURI();
        if (users.getScheme().equals("jar")) {
            try {
                FileSystems.newFileSystem(users, Map.of()); // stays open: the cases are read from it
            } catch (FileSystemAlreadyExistsException e) {
                // An earlier run in this JVM opened it.
            }
        }
        return Objects.requireNonNull(Path.of(users).getParent());
    }
}

package io.davit.test.corpus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.jupiter.api.DynamicContainer.dynamicContainer;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.davit.model.json.Json;
import io.davit.test.DavitExtension;
import io.davit.test.RunningDavit;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicNode;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.RegisterExtension;
import tools.jackson.databind.node.ObjectNode;

/**
 * Definitions in the shapes people use, and objects of them, in {@code src/test/resources/corpus}: each answer is as a real Kubernetes API
 * server gave it.
 *
 * <p>{@code known-differences.txt} lists cases that are not right yet. It only shrinks: a listed case that passes says so, that its line may be
 * deleted. {@code -Dcorpus=certificate,gateway} runs only definitions whose names contain one of these.
 */
@Tag("slow")
class CorpusTest {

    private static final int CONCURRENCY = 4;

    @RegisterExtension
    static final DavitExtension davit = DavitExtension.builder().build();

    private static Path root;
    private static Set<String> knownFailures;
    private static List<CorpusCrd> definitions;

    @BeforeAll
    static void loadCorpus(RunningDavit running) throws Exception {
        root = corpusDirectory();
        knownFailures = new TreeSet<>(Files.readAllLines(root.resolve("known-differences.txt")));
        knownFailures.removeIf(line -> line.isBlank() || line.startsWith("#"));
        definitions = new ArrayList<>();
        for (Path each : CorpusCrd.listFiles(root)) {
            if (Files.isDirectory(each)) {
                definitions.add(CorpusCrd.read(each));
            }
        }
        Reply namespace = new CorpusClient(running).post("/api/v1/namespaces", Json.parse("""
                                {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "corpus"}}"""));
        assertThat(namespace.code()).isEqualTo(201);
    }

    @TestFactory
    Stream<DynamicNode> respondsAsRecorded(RunningDavit running) {
        CorpusClient wire = new CorpusClient(running);
        Map<CorpusCrd, Future<Map<String, List<String>>>> runs = new LinkedHashMap<>();
        ExecutorService threads = Executors.newFixedThreadPool(CONCURRENCY);
        definitions.stream()
                .filter(CorpusTest::isSelected)
                .forEach(each -> runs.put(each, threads.submit(() -> new CorpusRun(wire, each).run())));
        threads.shutdown();
        return runs.entrySet().stream()
                .map(run -> dynamicContainer(
                        run.getKey().name(), run.getKey().cases().stream().map(each -> dynamicTestFor(run, each))));
    }

    /** Each file has one definition that is refused, with the answer. */
    @TestFactory
    Stream<DynamicTest> rejectsAsRecorded(RunningDavit running) throws Exception {
        CorpusClient wire = new CorpusClient(running);
        return CorpusCrd.listFiles(root.resolveSibling("corpus-refused")).stream()
                .map(file -> dynamicTest(file.getFileName().toString(), () -> {
                    ObjectNode rejected = CorpusCrd.readYaml(file);
                    String name = "refused/" + file.getFileName().toString().replace(".yaml", "");
                    Reply reply = wire.post(
                            "/apis/apiextensions.k8s.io/v1/customresourcedefinitions", rejected.path("definition"));
                    verify(
                            name,
                            rejected.path("about").asString(""),
                            ResponseComparison.differences(rejected.path("answer"), reply));
                }));
    }

    @Test
    void coversEnoughCrdsAndObjects() {
        assertThat(definitions).allSatisfy(each -> {
            assertThat(each.cases())
                    .as(each.name())
                    .filteredOn(CorpusCase::isAccepted)
                    .hasSizeGreaterThan(2);
            assertThat(each.cases())
                    .as(each.name())
                    .filteredOn(one -> !one.isAccepted())
                    .hasSizeGreaterThan(3);
        });
    }

    @Test
    void usesEveryFile() {
        assertThat(definitions)
                .allSatisfy(
                        each -> assertThat(each.unusedFiles()).as(each.name()).isEmpty());
        Set<String> names = new TreeSet<>(knownFailures);
        names.removeIf(name -> name.startsWith("refused/")
                && Files.exists(root.resolveSibling("corpus-refused").resolve(name.substring(8) + ".yaml")));
        definitions.forEach(each -> each.cases().forEach(one -> names.remove(each.name() + "/" + one.file())));
        assertThat(names).as("no such cases, delete their lines").isEmpty();
    }

    private static DynamicTest dynamicTestFor(
            Map.Entry<CorpusCrd, Future<Map<String, List<String>>>> run, CorpusCase corpusCase) {
        return dynamicTest(corpusCase.file(), () -> verify(run, corpusCase));
    }

    private static void verify(Map.Entry<CorpusCrd, Future<Map<String, List<String>>>> run, CorpusCase corpusCase)
            throws InterruptedException {
        String name = run.getKey().name() + "/" + corpusCase.file();
        List<String> found;
        try {
            found = Objects.requireNonNull(run.getValue().get().get(corpusCase.file()));
        } catch (ExecutionException e) {
            found = List.of(run.getKey().name() + " came to no end: " + e.getCause());
        }
        verify(name, corpusCase.content().path("about").asString(""), found);
    }

    private static void verify(String name, String about, List<String> found) {
        boolean listed = knownFailures.contains(name);
        if (found.isEmpty() && listed) {
            System.out.println(name + " is right now: delete its line from known-differences.txt");
        }
        if (!found.isEmpty() && !listed) {
            fail(name + ": " + about + "\n    " + String.join("\n    ", found));
        }
        assumeTrue(found.isEmpty(), "known to differ");
    }

    private static boolean isSelected(CorpusCrd definition) {
        return Stream.of(System.getProperty("corpus", "").split(",")).anyMatch(definition.name()::contains);
    }

    private static Path corpusDirectory() throws URISyntaxException {
        URL url = Objects.requireNonNull(CorpusTest.class.getResource("/corpus/known-differences.txt"));
        return Objects.requireNonNull(Path.of(url.toURI()).getParent());
    }
}

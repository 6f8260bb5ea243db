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
 * Compares the responses for the realistic CRDs and objects in {@code src/test/resources/corpus} with those recorded
 * from kube-apiserver.
 *
 * <p>{@code known-differences.txt} lists the cases that still differ. A listed case that passes is reported, so that
 * it can be removed. {@code -Dcorpus=certificate,gateway} runs only CRDs whose names contain one of these strings.
 */
@Tag("slow")
class CorpusTest {

    private static final int CONCURRENCY = 4;

    @RegisterExtension
    static final DavitExtension davit = DavitExtension.builder().build();

    private static Path corpusRoot;
    private static Set<String> knownFailures;
    private static List<CorpusCrd> corpusCrds;

    @BeforeAll
    static void loadCorpus(RunningDavit running) throws Exception {
        corpusRoot = corpusDirectory();
        knownFailures = new TreeSet<>(Files.readAllLines(corpusRoot.resolve("known-differences.txt")));
        knownFailures.removeIf(line -> line.isBlank() || line.startsWith("#"));
        corpusCrds = new ArrayList<>();
        for (Path each : CorpusCrd.listFiles(corpusRoot)) {
            if (Files.isDirectory(each)) {
                corpusCrds.add(CorpusCrd.read(each));
            }
        }
        ApiResponse namespace = new CorpusClient(running).post("/api/v1/namespaces", Json.parse("""
                                {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "corpus"}}"""));
        assertThat(namespace.statusCode()).isEqualTo(201);
    }

    @TestFactory
    Stream<DynamicNode> responsesMatchRecordedKubeApiserverResponses(RunningDavit running) {
        CorpusClient client = new CorpusClient(running);
        Map<CorpusCrd, Future<Map<String, List<String>>>> runs = new LinkedHashMap<>();
        ExecutorService threads = Executors.newFixedThreadPool(CONCURRENCY);
        corpusCrds.stream()
                .filter(CorpusTest::isSelected)
                .forEach(each -> runs.put(each, threads.submit(() -> new CorpusRun(client, each).run())));
        threads.shutdown();
        return runs.entrySet().stream()
                .map(run -> dynamicContainer(
                        run.getKey().name(), run.getKey().cases().stream().map(each -> dynamicTestFor(run, each))));
    }

    /** Each file has an invalid CRD and the recorded response. */
    @TestFactory
    Stream<DynamicTest> rejectsInvalidCrdsLikeKubeApiserver(RunningDavit running) throws Exception {
        CorpusClient client = new CorpusClient(running);
        return CorpusCrd.listFiles(corpusRoot.resolveSibling("corpus-refused")).stream()
                .map(file -> dynamicTest(file.getFileName().toString(), () -> {
                    ObjectNode rejected = CorpusCrd.readYaml(file);
                    String name = "refused/" + file.getFileName().toString().replace(".yaml", "");
                    ApiResponse reply = client.post(
                            "/apis/apiextensions.k8s.io/v1/customresourcedefinitions", rejected.path("definition"));
                    verify(
                            name,
                            rejected.path("about").asString(""),
                            ResponseComparison.findDifferences(rejected.path("answer"), reply));
                }));
    }

    @Test
    void everyCrdHasEnoughAcceptedAndRejectedCases() {
        assertThat(corpusCrds).allSatisfy(each -> {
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
    void hasNoUnusedFilesOrStaleKnownDifferences() {
        assertThat(corpusCrds)
                .allSatisfy(
                        each -> assertThat(each.unusedFiles()).as(each.name()).isEmpty());
        Set<String> names = new TreeSet<>(knownFailures);
        names.removeIf(name -> name.startsWith("refused/")
                && Files.exists(corpusRoot.resolveSibling("corpus-refused").resolve(name.substring(8) + ".yaml")));
        corpusCrds.forEach(each -> each.cases().forEach(one -> names.remove(each.name() + "/" + one.fileName())));
        assertThat(names).as("no such cases, delete their lines").isEmpty();
    }

    private static DynamicTest dynamicTestFor(
            Map.Entry<CorpusCrd, Future<Map<String, List<String>>>> run, CorpusCase corpusCase) {
        return dynamicTest(corpusCase.fileName(), () -> verify(run, corpusCase));
    }

    private static void verify(Map.Entry<CorpusCrd, Future<Map<String, List<String>>>> run, CorpusCase corpusCase)
            throws InterruptedException {
        String name = run.getKey().name() + "/" + corpusCase.fileName();
        List<String> differences;
        try {
            differences = Objects.requireNonNull(run.getValue().get().get(corpusCase.fileName()));
        } catch (ExecutionException e) {
            differences = List.of(run.getKey().name() + " did not finish: " + e.getCause());
        }
        verify(name, corpusCase.content().path("about").asString(""), differences);
    }

    private static void verify(String name, String about, List<String> differences) {
        boolean listed = knownFailures.contains(name);
        if (differences.isEmpty() && listed) {
            System.out.println(name + " is right now: delete its line from known-differences.txt");
        }
        if (!differences.isEmpty() && !listed) {
            fail(name + ": " + about + "\n    " + String.join("\n    ", differences));
        }
        assumeTrue(differences.isEmpty(), "known to differ");
    }

    private static boolean isSelected(CorpusCrd corpusCrd) {
        return Stream.of(System.getProperty("corpus", "").split(",")).anyMatch(corpusCrd.name()::contains);
    }

    private static Path corpusDirectory() throws URISyntaxException {
        URL url = Objects.requireNonNull(CorpusTest.class.getResource("/corpus/known-differences.txt"));
        return Objects.requireNonNull(Path.of(url.toURI()).getParent());
    }
}

package io.davit.test.controllers.generated;

import io.davit.test.lifecycle.Explorer;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/**
 * A run of {@link GeneratedOperatorsTest} in another JVM, which ends at its first failure.
 *
 * @param journals has a file for each seed that has run
 */
record ForkedExploration(boolean passed, String output, Path journals) {

    /** @param directory gets the results */
    static ForkedExploration run(String seeds, Path directory) throws IOException, InterruptedException {
        Path journals = Files.createDirectories(directory.resolve("journals"));
        Path output = directory.resolve("output.log");
        List<String> command = new ArrayList<>(
                List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(argument -> argument.startsWith("-X"))
                .forEach(command::add);
        command.addAll(List.of(
                "-cp",
                System.getProperty("java.class.path"),
                "-Ddavit.test.nodes=1",
                "-Ddavit.lifecycles.seeds=" + seeds,
                "-Ddavit.lifecycles.shrink-time=0s",
                "-D" + Explorer.JOURNALS_PROPERTY + "=" + journals,
                ForkedExploration.class.getName()));
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            return new ForkedExploration(process.waitFor() == 0, Files.readString(output), journals);
        } finally {
            process.destroyForcibly();
        }
    }

    public static void main(String[] arguments) {
        SummaryGeneratingListener results = new SummaryGeneratingListener();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(DiscoverySelectors.selectClass(GeneratedOperatorsTest.class))
                                .build(),
                        results);
        results.getSummary()
                .getFailures()
                .forEach(failure -> failure.getException().printStackTrace());
        System.exit(results.getSummary().getTestsSucceededCount() == 1 ? 0 : 1);
    }
}

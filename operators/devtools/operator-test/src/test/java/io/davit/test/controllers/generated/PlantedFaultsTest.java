package io.davit.test.controllers.generated;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.springframework.util.StringUtils;

/**
 * Measures the power of {@link GeneratedOperatorsTest}. It plants each fault of {@code planted-faults.yaml} in a copy of one
 * class of the runtime, and prints how many lifecycles it takes to find it.
 */
@Tag("e2e")
class PlantedFaultsTest {

    private static final Path RUNTIME =
            Path.of("../../../framework/sdk/operator/src/main/java/io/davit/operator/runtime");

    /** The names of the faults to measure, or {@code all}. */
    private static final String SELECTION = "davit.planted";

    record PlantedFault(String name, String file, String correct, String faulty) {

        void compileTo(Path directory) throws IOException {
            Path original = RUNTIME.resolve(file + ".java");
            String source = Files.readString(original);
            assertThat(StringUtils.countOccurrencesOf(source, correct))
                    .as("%s: the occurrences of '%s' in %s", name, correct, file)
                    .isOne();
            Path copy = Files.writeString(
                    Files.createDirectories(directory).resolve(original.getFileName()),
                    source.replace(correct, faulty));
            int status = ToolProvider.getSystemJavaCompiler()
                    .run(null, null, null, "-proc:none", "-parameters", "-d", directory.toString(), copy.toString());
            assertThat(status).as("%s: the status of javac", name).isZero();
        }
    }

    @Test
    void everyFaultFitsTheRuntime(@TempDir Path directory) throws IOException {
        assertThat(readFaults()).hasSizeGreaterThanOrEqualTo(20).allSatisfy(fault -> fault.compileTo(directory));
    }

    @Test
    @EnabledIfSystemProperty(named = SELECTION, matches = ".+", disabledReason = "takes minutes for each fault")
    void theSeedsFindNineInTen(@TempDir Path directory) throws Exception {
        List<String> names = List.of(System.getProperty(SELECTION).split(",", -1));
        List<PlantedFault> faults = readFaults().stream()
                .filter(fault -> names.contains("all") || names.contains(fault.name()))
                .toList();
        assertThat(faults).as("the faults named %s", names).hasSizeGreaterThanOrEqualTo(names.size());
        String seeds = System.getProperty("davit.lifecycles.seeds", "1-" + GeneratedOperatorsTest.SEEDS);

        List<String> missed = new ArrayList<>();
        for (PlantedFault fault : faults) {
            fault.compileTo(directory.resolve(fault.name()).resolve(ForkedExploration.CLASSES));
            ForkedExploration run = ForkedExploration.run(seeds, directory.resolve(fault.name()));
            System.out.printf(
                    "%-32s %3d lifecycles: %s%n",
                    fault.name(), run.lifecycleCount(), run.passed() ? "not found" : violationOf(run));
            if (run.passed()) {
                missed.add(fault.name());
            }
        }
        assertThat(missed).as("the faults that were not found").hasSizeLessThanOrEqualTo(faults.size() / 10);
    }

    /** A run that fails in any other way has found nothing. */
    private static String violationOf(ForkedExploration run) {
        assertThat(run.output()).contains("Violated: ");
        return run.output()
                .substring(run.output().indexOf("Violated: "))
                .lines()
                .findFirst()
                .orElseThrow();
    }

    private static List<PlantedFault> readFaults() throws IOException {
        try (InputStream yaml = PlantedFaultsTest.class.getResourceAsStream("/planted-faults.yaml")) {
            return List.of(new ObjectMapper()
                    .convertValue(
                            new Load(LoadSettings.builder().build()).loadFromInputStream(yaml), PlantedFault[].class));
        }
    }
}

package io.davit.test.controllers.generated;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.davit.test.OperatorTest;
import io.davit.test.fault.ExplorationBudget;
import io.davit.test.lifecycle.Exploration;
import io.davit.test.lifecycle.Testbed;
import java.io.IOException;
import java.io.InputStream;
import java.lang.instrument.ClassDefinition;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.tools.ToolProvider;
import net.bytebuddy.agent.ByteBuddyAgent;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.springframework.context.ApplicationContext;
import org.springframework.core.io.ClassPathResource;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.util.StringUtils;

/**
 * Measures the power of {@link GeneratedOperatorsTest}. It plants each fault of {@code planted-faults.yaml} in one
 * class of the running JVM, and prints how many lifecycles it takes to find it.
 */
@Tag("e2e")
@OperatorTest
@ContextConfiguration(classes = GeneratedOperators.Application.class)
class PlantedFaultsTest {

    private static final Path RUNTIME =
            Path.of("../../../framework/sdk/operator/src/main/java/io/davit/operator/runtime");

    /** The names of the faults to measure, or {@code all}. */
    private static final String SELECTION = "davit.planted";

    record PlantedFault(String name, String file, String correct, String faulty) {

        /** Returns what removes the fault again. */
        AutoCloseable plant(Path directory) throws Exception {
            compileTo(directory.resolve(name));
            Class<?> type = Class.forName("io.davit.operator.runtime." + file.replace('/', '.'));
            String path = type.getName().replace('.', '/') + ".class";
            byte[] original = new ClassPathResource(path).getContentAsByteArray();
            ByteBuddyAgent.install()
                    .redefineClasses(new ClassDefinition(
                            type, Files.readAllBytes(directory.resolve(name).resolve(path))));
            return () -> ByteBuddyAgent.install().redefineClasses(new ClassDefinition(type, original));
        }

        private void compileTo(Path directory) throws IOException {
            Path original = RUNTIME.resolve(file + ".java");
            String source = Files.readString(original);
            assertThat(StringUtils.countOccurrencesOf(source, correct))
                    .as("%s: the occurrences of '%s' in %s", name, correct, file)
                    .isOne();
            Path copy = Files.writeString(
                    Files.createDirectories(directory).resolve(original.getFileName()),
                    source.replace(correct, faulty));
            int status = ToolProvider.getSystemJavaCompiler()
                    .run(
                            null,
                            null,
                            null,
                            "--release=21",
                            "-proc:none",
                            "-parameters",
                            "-d",
                            directory.toString(),
                            copy.toString());
            assertThat(status).as("%s: the status of javac", name).isZero();
        }
    }

    @Test
    void everyFaultFitsTheRuntime(@TempDir Path directory) throws IOException {
        assertThat(readFaults())
                .hasSizeGreaterThanOrEqualTo(20)
                .allSatisfy(fault -> assertThatCode(() -> fault.plant(directory).close())
                        .as(fault.name())
                        .doesNotThrowAnyException());
    }

    @Test
    @EnabledIfSystemProperty(named = SELECTION, matches = ".+", disabledReason = "takes up to minutes for each fault")
    void theSeedsFindNineInTen(Testbed testbed, ApplicationContext context, @TempDir Path directory) throws Exception {
        List<String> names = List.of(System.getProperty(SELECTION).split(",", -1));
        List<PlantedFault> faults = readFaults().stream()
                .filter(fault -> names.contains("all") || names.contains(fault.name()))
                .toList();
        assertThat(faults).as("the faults named %s", names).hasSizeGreaterThanOrEqualTo(names.size());
        List<String> missed = new ArrayList<>();
        for (PlantedFault fault : faults) {
            AutoCloseable planted = fault.plant(directory);
            try (planted;
                    GeneratedOperators operators = new GeneratedOperators(testbed, context)) {
                Optional<String> finding = explore(
                        operators,
                        fault.file().startsWith("reconcile/placement/")
                                        || fault.file().contains("Target")
                                ? GeneratedOperators.TARGET_SEEDS
                                : GeneratedOperators.SEEDS);
                System.out.printf("%-32s %s%n", fault.name(), finding.orElse("not found"));
                if (finding.isEmpty()) {
                    missed.add(fault.name());
                }
            }
        }

        assertThat(missed).as("the faults that were not found").hasSizeLessThanOrEqualTo(faults.size() / 10);
    }

    private static Optional<String> explore(GeneratedOperators operators, String ranges) {
        long[] seeds = Exploration.parse(ranges).toArray();
        for (int index = 0; index < seeds.length; index++) {
            Optional<String> report = operators.run(seeds[index], () -> new ExplorationBudget(Duration.ZERO));
            if (report.isPresent()) {
                return Optional.of("%2d lifecycles. %s"
                        .formatted(index + 1, report.get().lines().findFirst().orElseThrow()));
            }
        }
        return Optional.empty();
    }

    private static List<PlantedFault> readFaults() throws IOException {
        try (InputStream yaml = PlantedFaultsTest.class.getResourceAsStream("/planted-faults.yaml")) {
            return List.of(new ObjectMapper()
                    .convertValue(
                            new Load(LoadSettings.builder().build()).loadFromInputStream(yaml), PlantedFault[].class));
        }
    }
}

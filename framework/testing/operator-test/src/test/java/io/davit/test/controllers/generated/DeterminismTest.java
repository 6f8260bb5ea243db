package io.davit.test.controllers.generated;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.test.lifecycle.Exploration;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

@Tag("e2e")
class DeterminismTest {

    private static final String SEEDS = "1-50," + GeneratedOperators.TARGET_SEEDS + ",90001-90008";

    /** The second JVM has other hash codes, and runs the seeds in reverse, so that none has the same past. */
    @Test
    void aSeedHasTheSameJournalInAnotherJvm(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
            throws Exception {
        List<String> seeds = Exploration.parse(SEEDS).mapToObj(Long::toString).toList();

        ForkedExploration first = ForkedExploration.run(String.join(",", seeds), directory.resolve("first"));
        assertThat(first.passed()).as(first::output).isTrue();
        ForkedExploration second =
                ForkedExploration.run(String.join(",", seeds.reversed()), directory.resolve("second"));
        assertThat(second.passed()).as(second::output).isTrue();

        List<String> differing = new ArrayList<>();
        for (String seed : seeds) {
            Path journal = first.journals().resolve(seed + ".txt");
            assertThat(journal).content().contains("created Sample a");
            if (Files.mismatch(journal, second.journals().resolve(seed + ".txt")) >= 0) {
                differing.add(seed);
            }
        }
        assertThat(differing)
                .as("the seeds whose journals in %s differ", directory)
                .isEmpty();
    }
}

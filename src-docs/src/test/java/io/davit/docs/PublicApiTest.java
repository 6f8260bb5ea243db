package io.davit.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Users copy the guide, the samples and the project template, so the compatibility check must cover their types. */
class PublicApiTest {

    private static final Pattern TYPE_NAME_PATTERN =
            Pattern.compile("io\\.davit\\.(?!samples\\.|await\\.)([a-z0-9]+\\.)+[A-Z]\\w*");
    private static final Pattern SOURCE_FILE_PATTERN = Pattern.compile("(?!.*/target/).*\\.(md|java|kt)");

    @Test
    void coversAllDocumentedTypes() throws IOException {
        Set<String> types = new TreeSet<>();
        for (String directory : List.of("guide", "samples", "../operators/davit/src/main/project")) {
            try (Stream<Path> files = Files.walk(Path.of(directory))) {
                for (Path file : files.filter(each ->
                                SOURCE_FILE_PATTERN.matcher(each.toString()).matches())
                        .toList()) {
                    TYPE_NAME_PATTERN
                            .matcher(Files.readString(file))
                            .results()
                            .map(MatchResult::group)
                            .forEach(types::add);
                }
            }
        }

        assertThat(types)
                .contains("io.davit.operator.Operator")
                .filteredOn(type -> !PublicApi.contains(type))
                .as("types that .ci/public-api lacks")
                .isEmpty();
    }
}

package io.davit.app.up.flags;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.app.Davit;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** What is said before anything starts. */
class SharedStoreFlagsTest {

    @TempDir
    Path data;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --join 10.0.0.1:6443                                | --join needs --token
            --token abcdef.0123456789abcdef                     | require --join
            --cluster --join 10.0.0.1:6443                      | are mutually exclusive
            --cluster --etcd-servers http://127.0.0.1:1         | omit --etcd-servers
            --cluster --in-memory                               | omit --in-memory
            --force-new-cluster                                 | requires a cluster member
            --cluster --etcd-program /nowhere/etcd              | /nowhere/etcd is not an executable file
            --leader-elect-lease-duration 5s                    | must be less than
            --leader-elect-retry-period soon                    | --leader-elect-retry-period must be a duration such as 30s
            """)
    void rejectsConflictingFlags(String flags, String expectedMessage) {
        StringWriter err = new StringWriter();
        CommandLine davit = Davit.commandLine();
        String[] line = Stream.concat(
                        Stream.of(
                                "up",
                                "--port",
                                "0",
                                "--data",
                                data.resolve("new").toString()),
                        List.of(flags.split(" ")).stream())
                .toArray(String[]::new);

        assertThat(davit.setErr(new PrintWriter(err)).execute(line)).isNotZero();
        assertThat(err.toString().lines()).singleElement().asString().contains(expectedMessage);
        assertThat(data.resolve("new")).doesNotExist();
    }
}

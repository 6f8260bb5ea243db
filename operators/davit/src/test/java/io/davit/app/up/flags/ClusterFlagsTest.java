package io.davit.app.up.flags;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.app.cli.Problem;
import io.davit.app.server.Reach;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class ClusterFlagsTest {

    @TempDir
    Path data;

    @Test
    void startsAMemberOnlyWhereTheOthersReachIt() throws Exception {
        Files.writeString(Files.createDirectory(data.resolve("etcd")).resolve("member.json"), """
                {"name": "a", "peer": "https://10.0.0.1:2380", "client": "https://10.0.0.1:2379", "others": []}
                """);
        Path program = Path.of(System.getProperty("java.home"), "bin", "java");
        ClusterFlags flags = CommandLine.populateCommand(new ClusterFlags(), "--etcd-program", program.toString());

        assertThatThrownBy(() -> flags.read(data, Reach.THIS_MACHINE))
                .isInstanceOf(Problem.class)
                .hasMessage("the other members reach this one at 10.0.0.1: start it with the same options as before,"
                        + " such as --bind-address 0.0.0.0");
        assertThat(flags.read(data, new Reach("0.0.0.0", "10.0.0.1"))).isNotNull();
        assertThat(flags.read(data, new Reach("127.0.0.1", "10.0.0.1"))).isNotNull();
    }
}

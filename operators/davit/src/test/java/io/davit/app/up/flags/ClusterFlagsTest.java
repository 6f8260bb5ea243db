package io.davit.app.up.flags;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.app.cli.CommandException;
import io.davit.app.server.ServerAddresses;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class ClusterFlagsTest {

    @TempDir
    Path data;

    @Test
    void detectsSystemdJournalByDeviceAndInode() throws Exception {
        Path journal = Files.createFile(data.resolve("journal"));
        String stream = Files.getAttribute(journal, "unix:dev") + ":" + Files.getAttribute(journal, "unix:ino");

        assertThat(ClusterFlags.isSystemdJournal(journal, stream)).isTrue();
        assertThat(ClusterFlags.isSystemdJournal(data, stream)).isFalse();
        assertThat(ClusterFlags.isSystemdJournal(journal, null)).isFalse();
    }

    @Test
    void rejectsLoopbackBindForMemberWithExternalPeerUrl() throws Exception {
        Files.writeString(Files.createDirectory(data.resolve("etcd")).resolve("member.json"), """
                {"name": "a", "peer": "https://10.0.0.1:2380", "client": "https://10.0.0.1:2379", "others": []}
                """);
        Path program = Path.of(System.getProperty("java.home"), "bin", "java");
        ClusterFlags flags = CommandLine.populateCommand(new ClusterFlags(), "--etcd-program", program.toString());

        assertThatThrownBy(() -> flags.toMemberSettings(data, ServerAddresses.LOOPBACK))
                .isInstanceOf(CommandException.class)
                .hasMessage("the other members reach this one at 10.0.0.1: start it with the same options as before,"
                        + " such as --bind-address 0.0.0.0");
        assertThat(flags.toMemberSettings(data, new ServerAddresses("0.0.0.0", "10.0.0.1")))
                .isNotNull();
        assertThat(flags.toMemberSettings(data, new ServerAddresses("127.0.0.1", "10.0.0.1")))
                .isNotNull();
    }
}

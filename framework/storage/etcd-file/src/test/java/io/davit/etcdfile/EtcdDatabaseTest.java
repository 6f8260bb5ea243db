package io.davit.etcdfile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;

class EtcdDatabaseTest {

    @TempDir
    Path tempDir;

    @ParameterizedTest
    @EnumSource
    void matchesRecordedEtcdctlOutput(RecordedSnapshot recorded) throws IOException {
        JsonNode response = recorded.readEtcdctlOutput();
        try (EtcdDatabase snapshot = open(recorded)) {
            assertThat(snapshot.verify()).isEmpty();
            assertThat(snapshot.revision())
                    .isEqualTo(response.path("header").path("revision").longValue());
            assertThat(snapshot.compactedRevision()).isEqualTo(4);
            assertThat(snapshot.leases()).hasSize(1);
            EtcdctlAssertions.assertSameKeyValues(snapshot.list("", 0), response.path("kvs"));
        }
    }

    @ParameterizedTest
    @EnumSource
    void readsPastRevisions(RecordedSnapshot recorded) throws IOException {
        String deleted = "/registry/pods/default/pod-90";
        try (EtcdDatabase snapshot = open(recorded)) {
            assertThat(snapshot.get(deleted, 4).orElseThrow().value())
                    .asString()
                    .isEqualTo("pod 90 of round 3");
            assertThat(snapshot.get(deleted)).isEmpty();
            assertThat(snapshot.list("/registry/pods/", 4)).hasSize(100);
            assertThat(snapshot.list("/registry/pods/", 5)).hasSize(89);
            assertThatThrownBy(() -> snapshot.get(deleted, 3))
                    .hasMessage("revision 3 is not in the snapshot, which has revisions 4 to 8");
            assertThatThrownBy(() -> snapshot.get(deleted, 9))
                    .hasMessage("revision 9 is not in the snapshot, which has revisions 4 to 8");
        }
    }

    private EtcdDatabase open(RecordedSnapshot recorded) throws IOException {
        return EtcdDatabase.open(Files.write(tempDir.resolve("snapshot.db"), recorded.readSnapshotBytes()));
    }
}

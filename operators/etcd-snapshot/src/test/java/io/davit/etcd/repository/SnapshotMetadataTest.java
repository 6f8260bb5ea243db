package io.davit.etcd.repository;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.etcd.member.KeyValueHash;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SnapshotMetadataTest {

    @ParameterizedTest
    @CsvSource({"3.4.23, false", "3.6.4, false", "davit, false", "3.7.0, true", "3.40.1, true", "4.0.0, true"})
    void reportsVersionsWhoseRestoreIsUnsupported(String version, boolean unsupported) {
        SnapshotMetadata metadata = new SnapshotMetadata(
                "", "", version, 0, "", new KeyValueHash(1, 0, 0), OptionalLong.empty(), Optional.empty());

        assertThat(metadata.unsupportedVersion().isPresent()).isEqualTo(unsupported);
    }
}

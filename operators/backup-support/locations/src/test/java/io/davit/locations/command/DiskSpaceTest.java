package io.davit.locations.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiskSpaceTest {

    private static final String DF_OUTPUT = """
Filesystem 1024-blocks Used Available Capacity Mounted on
nas:/team 1 2 3 10240 8192 2048 80% /data
""";

    @ParameterizedTest
    @CsvSource({"2, 0", "3, 0", "5, 2"})
    void countsFreeSpaceAndTheVolumesOwnFiles(long required, long lacking) throws IOException {
        assertThat(DiskSpace.shortfall(
                        script -> script.startsWith("df") ? DF_OUTPUT : "1024\t.",
                        ".",
                        required << 20,
                        PersistentVolumeClaim::new))
                .isEqualTo(lacking << 20);
    }

    @Test
    void usesTheCapacityOfThePvcWithoutDf() throws IOException {
        PersistentVolumeClaim pvc = new PersistentVolumeClaimBuilder()
                .withNewStatus()
                .addToCapacity("storage", new Quantity("1Ki"))
                .endStatus()
                .build();

        assertThat(DiskSpace.shortfall(_ -> "", ".", 1025, () -> pvc)).isOne();
    }
}

package io.davit.backup.progress;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.crds.backup.Transfer;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class TransferMeterTest {

    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private final List<Transfer> reports = new ArrayList<>();
    private final TransferMeter meter = new TransferMeter(() -> now, reports::add);

    @Test
    void estimatesTheRemainingTimeFromTheRateSinceTheFirstByte() {
        meter.setExpectedBytes(2100);
        now = now.plusSeconds(600);
        meter.addBytes(1);
        now = now.plusSeconds(10);
        meter.addBytes(99);

        assertThat(reports)
                .containsExactly(
                        new Transfer(1, 2100L, null, null), new Transfer(100, 2100L, now.plusSeconds(200), "3m20s"));
    }

    @Test
    void reportsAtMostOnceEveryTwoSeconds() {
        for (int i = 0; i < 50; i++) {
            meter.addBytes(1);
            now = now.plusMillis(100);
        }

        assertThat(reports).extracting(Transfer::bytesDone).containsExactly(1L, 21L, 41L);
    }

    @Test
    void dropsTheEstimateOnceTheTotalIsExceeded() throws IOException {
        meter.setExpectedBytes(10);
        meter.countingStream(new ByteArrayInputStream(new byte[11])).readAllBytes();
        now = now.plusSeconds(10);

        assertThat(meter.currentProgress()).isEqualTo(new Transfer(11, null, null, null));
    }
}

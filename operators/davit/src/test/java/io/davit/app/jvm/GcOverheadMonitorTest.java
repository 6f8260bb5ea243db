package io.davit.app.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class GcOverheadMonitorTest {

    private final List<String> exitReasons = new ArrayList<>();
    private final GcOverheadMonitor monitor = new GcOverheadMonitor(exitReasons::add);

    @Test
    void exitsWhenGcThrashesOnAFullHeap() {
        simulateCollections(100, 95, 100, 0.97);
        assertThat(exitReasons)
                .hasSize(1)
                .first()
                .asString()
                .contains("for 10 s, garbage collection took 95 % of the time");
    }

    @Test
    void continuesWhileGcFreesMemory() {
        simulateCollections(100, 95, 100, 0.6);
        assertThat(exitReasons).isEmpty();
    }

    @Test
    void continuesWhileGcOverheadIsLow() {
        simulateCollections(1000, 20, 100, 0.97);
        assertThat(exitReasons).isEmpty();
    }

    @Test
    void resetsOnceMemoryIsFreed() {
        simulateCollections(90, 95, 100, 0.97);
        monitor.recordCollection(9_000, 9_050, 0.5);
        simulateCollections(90, 95, 100, 0.97);
        assertThat(exitReasons).isEmpty();
    }

    /** Collections that take {@code length} of each {@code period} milliseconds. */
    private void simulateCollections(int count, long pauseMillis, long periodMillis, double heapUsage) {
        for (int i = 0; i <= count; i++) {
            monitor.recordCollection(i * periodMillis, i * periodMillis + pauseMillis, heapUsage);
        }
    }
}

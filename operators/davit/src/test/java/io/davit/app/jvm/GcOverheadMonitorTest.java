package io.davit.app.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class GcOverheadMonitorTest {

    private final List<String> ends = new ArrayList<>();
    private final GcOverheadMonitor heap = new GcOverheadMonitor(ends::add);

    @Test
    void exitsWhenGcThrashesOnAFullHeap() {
        collections(100, 95, 100, 0.97);
        assertThat(ends).hasSize(1).first().asString().contains("for 10 s, garbage collection took 95 % of the time");
    }

    @Test
    void continuesWhileGcFreesMemory() {
        collections(100, 95, 100, 0.6);
        assertThat(ends).isEmpty();
    }

    @Test
    void continuesWhileGcOverheadIsLow() {
        collections(1000, 20, 100, 0.97);
        assertThat(ends).isEmpty();
    }

    @Test
    void resetsOnceMemoryIsFreed() {
        collections(90, 95, 100, 0.97);
        heap.onCollection(9_000, 9_050, 0.5);
        collections(90, 95, 100, 0.97);
        assertThat(ends).isEmpty();
    }

    /** Collections that take {@code length} of each {@code period} milliseconds. */
    private void collections(int count, long length, long period, double used) {
        for (int i = 0; i <= count; i++) {
            heap.onCollection(i * period, i * period + length, used);
        }
    }
}

package io.davit.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;

class ResultTableTest {

    @Test
    void printsARatioForEachMeasurement() {
        BenchResults davit = new BenchResults();
        davit.put(Measurement.GET_RATE, 5000);
        davit.put(Measurement.WATCH_LOST_EVENTS, 0);
        BenchResults raw = new BenchResults();
        raw.put(Measurement.GET_RATE, 10_000);
        BenchResults peer = new BenchResults();
        peer.put(Measurement.GET_RATE, 1000);

        String table = ResultTable.render(davit, raw, peer);

        assertThat(table.lines().filter(line -> line.startsWith("consistent GET, 16")))
                .singleElement()
                .asString()
                .containsSubsequence("5,000", "/s", "10,000", "raw server", "0.50×", "1,000", "5.00×");
        assertThat(table).contains("events lost").doesNotContain("LIST");
    }

    @Test
    void printsSignificantDigits() {
        assertThat(ResultTable.formatNumber(OptionalDouble.of(12345.6))).isEqualTo("12,346");
        assertThat(ResultTable.formatNumber(OptionalDouble.of(12.34))).isEqualTo("12.3");
        assertThat(ResultTable.formatNumber(OptionalDouble.of(0.123))).isEqualTo("0.12");
        assertThat(ResultTable.formatNumber(OptionalDouble.empty())).isEmpty();
    }

    @Test
    void computesLatencyPercentiles() {
        LoadResult loadResult = new LoadResult(
                4, Duration.ofSeconds(2), Duration.ofSeconds(1), new long[] {4_000_000, 1_000_000, 3_000_000, 2_000_000
                });

        assertThat(loadResult.percentileMillis(0.5)).isEqualTo(2);
        assertThat(loadResult.percentileMillis(1)).isEqualTo(4);
        assertThat(loadResult.requestsPerSecond()).isEqualTo(2);
        assertThat(loadResult.requestsPerCpuSecond()).isEqualTo(4);
    }

    @Test
    void parsesUsedHeapForEachGarbageCollector() {
        assertThat(HeapProbe.parseUsedBytes(
                        " garbage-first heap   total reserved 6092800K, committed 391168K, used 4466K [0x0]"))
                .isEqualTo(4466L << 10);
        assertThat(HeapProbe.parseUsedBytes(" Tenured  total 174784K, used 2M [0x0, 0x1)"))
                .isEqualTo(2L << 20);
        assertThat(HeapProbe.parseUsedBytes("  region size 4096K, 1 young (4096K)"))
                .isZero();
    }

    @Test
    void excludesExplicitGcPauses() {
        assertThat(GcPauses.maxPauseMillis("""
                [0.1s][info][gc] Using G1
                [1.0s][info][gc] GC(0) Pause Young (Normal) (G1 Evacuation Pause) 16M->3M(34M) 4.250ms
                [2.0s][info][gc] GC(1) Concurrent Mark Cycle 800.000ms
                [3.0s][info][gc] GC(2) Pause Full (Diagnostic Command) 90M->30M(64M) 300.000ms""".lines())).isEqualTo(4.25);
    }
}

package io.davit.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class ProgressBarTest {

    private final StringWriter err = new StringWriter();
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");

    @Test
    void redrawsOneLineOnATerminalAndErasesIt() {
        String first = "[======                   ] 25% 1.0 MiB of 4.0 MiB, 2m30s left";
        String second = "[=========================] 100% 4.0 MiB of 4.0 MiB";

        try (ProgressBar bar = new ProgressBar(new PrintWriter(err), true, () -> now)) {
            bar.update(1 << 20, 4L << 20, now.plusSeconds(150));
            now = now.plusSeconds(1);
            bar.update(4 << 20, 4L << 20, null);
        }

        assertThat(err.toString().split("\r", -1))
                .containsExactly(
                        "",
                        first,
                        second + " ".repeat(first.length() - second.length()),
                        " ".repeat(first.length()),
                        "");
    }

    @Test
    void printsALineEveryTenSecondsWithoutATerminal() {
        try (ProgressBar bar = new ProgressBar(new PrintWriter(err), false, () -> now)) {
            for (int second = 0; second < 20; second++) {
                bar.update(second, 20L, now.plusSeconds(20 - second));
                bar.clear();
                now = now.plusSeconds(1);
            }
        }

        assertThat(err.toString().lines()).containsExactly("0% 0 B of 20 B, 20s left", "50% 10 B of 20 B, 10s left");
    }

    @Test
    void showsOnlyBytesWhenTotalIsUnknownOrExceeded() {
        ProgressBar bar = new ProgressBar(new PrintWriter(err), false, () -> now);

        bar.update(5, null, null);
        now = now.plusSeconds(10);
        bar.update(30, 20L, now.minusSeconds(1));

        assertThat(err.toString().lines()).containsExactly("5 B", "30 B");
    }
}

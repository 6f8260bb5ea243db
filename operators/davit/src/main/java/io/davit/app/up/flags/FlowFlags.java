package io.davit.app.up.flags;

import io.davit.apiserver.DavitServerOptions;
import io.davit.app.cli.Problem;
import io.davit.app.cli.TimeFlag;
import java.time.Duration;
import java.util.function.UnaryOperator;
import picocli.CommandLine.Option;

/** The options of {@code davit up} that say how many requests are answered at a time, and how long one may take. They are kube-apiserver's. */
public final class FlowFlags {

    @Option(
            names = "--max-requests-inflight",
            paramLabel = "NUMBER",
            description = "How many requests are answered at a time, together with the next option (default: 400).")
    private int reads = 400;

    @Option(
            names = "--max-mutating-requests-inflight",
            paramLabel = "NUMBER",
            description = "How many more requests are answered at a time (default: 200).")
    private int writes = 200;

    @Option(
            names = "--request-timeout",
            paramLabel = "TIME",
            description = "How long a request may take that does not last as long as its client wants (default: 1m).")
    private String timeout = "1m";

    /** What they say to the server. */
    public UnaryOperator<DavitServerOptions> settings() {
        int seats = seats();
        Duration longest = TimeFlag.positive("--request-timeout", timeout);
        return options -> options.withSeats(seats).withRequestTimeout(longest);
    }

    /** All that may be answered at a time. */
    private int seats() {
        if (reads < 0 || writes < 0 || (long) reads + writes > Integer.MAX_VALUE || reads + writes == 0) {
            throw new Problem("--max-requests-inflight and --max-mutating-requests-inflight must not be negative, nor"
                    + " both 0");
        }
        return reads + writes;
    }
}

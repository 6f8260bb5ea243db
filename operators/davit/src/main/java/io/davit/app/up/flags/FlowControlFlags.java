package io.davit.app.up.flags;

import io.davit.apiserver.DavitServerOptions;
import io.davit.app.cli.CommandException;
import io.davit.app.cli.DurationFlag;
import io.davit.app.help.OptionGroup;
import io.davit.app.help.OptionGroup.Heading;
import java.time.Duration;
import java.util.function.UnaryOperator;
import picocli.CommandLine.Option;

/** The {@code davit up} options for request concurrency and timeouts, named after kube-apiserver's flags. */
@OptionGroup(Heading.SERVING)
public final class FlowControlFlags {

    @Option(
            names = "--max-requests-inflight",
            paramLabel = "NUMBER",
            description =
                    "Added to --max-mutating-requests-inflight to give the total concurrency limit (default: 400).")
    private int maxRequestsInflight = 400;

    @Option(
            names = "--max-mutating-requests-inflight",
            paramLabel = "NUMBER",
            description = "Added to --max-requests-inflight to give the total concurrency limit (default: 200).")
    private int maxMutatingRequestsInflight = 200;

    @Option(
            names = "--request-timeout",
            paramLabel = "TIME",
            description = "The timeout for requests other than long-running ones such as watches (default: 1m).")
    private String timeout = "1m";

    /** Returns the server settings. */
    public UnaryOperator<DavitServerOptions> toCustomizer() {
        int seats = totalConcurrencyLimit();
        Duration requestTimeout = DurationFlag.parsePositive("--request-timeout", timeout);
        return options -> options.withSeats(seats).withRequestTimeout(requestTimeout);
    }

    /** Returns the total concurrency limit. */
    private int totalConcurrencyLimit() {
        if (maxRequestsInflight < 0
                || maxMutatingRequestsInflight < 0
                || (long) maxRequestsInflight + maxMutatingRequestsInflight > Integer.MAX_VALUE
                || maxRequestsInflight + maxMutatingRequestsInflight == 0) {
            throw new CommandException(
                    "--max-requests-inflight and --max-mutating-requests-inflight must not be negative, nor"
                            + " both 0");
        }
        return maxRequestsInflight + maxMutatingRequestsInflight;
    }
}

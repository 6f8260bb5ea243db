package io.davit.app.policy;

import io.davit.admission.replay.AuditLogReplay;
import io.davit.admission.replay.DenialSummary;
import io.davit.app.auditlog.AuditLogReader;
import io.davit.app.cli.CommandException;
import io.davit.app.cli.DurationFlag;
import io.davit.app.cli.Logging;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code davit policy replay}: reports which writes in an audit log the policies would have denied. */
@Command(
        name = "replay",
        description =
                "Reports which writes in an audit log the policies would have denied. The writes must be logged at level RequestResponse. The exit code is 1 if any would have been denied, and 2 if the replay itself fails.",
        footer = {"", "For example: davit policy replay --policy draft.yaml --since 7d audit*.log*"},
        mixinStandardHelpOptions = true,
        exitCodeOnExecutionException = ExitCode.USAGE)
final class PolicyReplayCommand implements Callable<Integer> {

    @Parameters(
            arity = "1..*",
            paramLabel = "LOG",
            description = "API server audit logs, oldest first, optionally compressed; - for standard input.")
    private List<Path> auditLogs = List.of();

    @Mixin
    private PolicySelection.PolicyOption policyOption = new PolicySelection.PolicyOption();

    @Mixin
    private PolicySelection selection = new PolicySelection();

    @Option(
            names = "--since",
            paramLabel = "TIME",
            description = "Only replays writes newer than this, such as 12h or 7d (default: all).")
    private @Nullable String since;

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            description = "Output format: text or json (default: text).")
    private OutputFormat output = OutputFormat.TEXT;

    @Spec
    private CommandSpec spec;

    enum OutputFormat {
        TEXT,
        JSON
    }

    @Override
    public Integer call() {
        Logging.setVerbosity(0);
        Instant first = since == null
                ? Instant.MIN
                : Instant.now().minus(DurationFlag.parse(spec, "--since", since, Duration.ZERO));
        AuditLogReplay replay =
                new AuditLogReplay(selection.compile(policyOption.policies), policyOption.scope(), first);
        AuditLogReader log = new AuditLogReader(AuditLogReplay.AUDIT_EVENT_FIELDS, replay::replayEvent);
        auditLogs.forEach(log::read);
        DenialSummary denialSummary = replay.summary();
        if (log.eventCount() == 0) {
            throw new CommandException("there are no audit events in the log");
        }
        if (denialSummary.hasNoObjects()) {
            throw new CommandException(
                    "the log does not contain the written objects: the audit policy must log these writes at level RequestResponse");
        }
        List<String> lines = new ArrayList<>(denialSummary.toLines());
        if (log.malformedLineCount() > 0) {
            lines.add("Lines that are not valid JSON: " + log.malformedLineCount());
        }
        PrintWriter out = spec.commandLine().getOut();
        out.print(
                output == OutputFormat.TEXT
                        ? PolicyCommand.joinAndEscape(lines)
                        : denialSummary
                                        .toJson()
                                        .put("damagedLines", log.malformedLineCount())
                                        .toPrettyString() + "\n");
        out.flush();
        return denialSummary.hasDenials() ? ExitCode.SOFTWARE : ExitCode.OK;
    }
}

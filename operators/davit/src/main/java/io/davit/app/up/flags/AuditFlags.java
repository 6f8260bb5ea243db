package io.davit.app.up.flags;

import io.davit.apiserver.audit.AuditException;
import io.davit.apiserver.audit.AuditOptions;
import io.davit.apiserver.audit.AuditPolicy;
import io.davit.apiserver.files.TextFiles;
import io.davit.app.cli.CommandException;
import io.davit.app.help.OptionGroup;
import io.davit.app.help.OptionGroup.Heading;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The {@code davit up} options for audit logging, named after kube-apiserver's flags. */
@OptionGroup(Heading.OBSERVABILITY)
public final class AuditFlags {

    @Option(
            names = "--audit-policy-file",
            paramLabel = "FILE",
            description = "An audit.k8s.io/v1 Policy that selects which requests are logged, and at what level.")
    private @Nullable Path policyFile;

    @Option(
            names = "--audit-log-path",
            paramLabel = "FILE",
            description = "The audit log file, one event per line; - is standard output.")
    private @Nullable Path logFile;

    @Option(
            names = "--audit-log-maxsize",
            paramLabel = "MIB",
            description = "The size in MiB at which the audit log is rotated (default: 100).")
    private int maxSizeMib;

    @Option(
            names = "--audit-log-maxbackup",
            paramLabel = "NUMBER",
            description = "The maximum number of rotated audit logs to retain (default: all).")
    private int maxBackups;

    @Option(
            names = "--audit-log-maxage",
            paramLabel = "DAYS",
            description = "The maximum number of days to retain rotated audit logs (default: forever).")
    private int maxAgeDays;

    @Option(
            names = "--audit-log-compress",
            arity = "0..1",
            fallbackValue = "true",
            description = "Compresses rotated audit logs.")
    private boolean compress;

    @Option(
            names = "--audit-webhook-config-file",
            paramLabel = "FILE",
            description = "A kubeconfig file that defines the audit webhook.")
    private @Nullable Path webhookConfigFile;

    /** Returns the audit options, or null if auditing is disabled. */
    public @Nullable AuditOptions toAuditOptions() {
        Map.of("--audit-log-maxsize", maxSizeMib, "--audit-log-maxbackup", maxBackups, "--audit-log-maxage", maxAgeDays)
                .forEach(AuditFlags::requireNonNegative);
        Path rules = policyFile;
        if (rules == null) {
            if (logFile != null || webhookConfigFile != null) {
                throw new CommandException("audit logging requires --audit-policy-file");
            }
            return null;
        }
        if (logFile == null && webhookConfigFile == null) {
            throw new CommandException(
                    "--audit-policy-file requires --audit-log-path, --audit-webhook-config-file or both");
        }
        return new AuditOptions(
                readPolicy(rules),
                logFile == null ? null : new AuditOptions.Log(logFile, maxSizeMib, maxBackups, maxAgeDays, compress),
                webhookConfigFile == null
                        ? null
                        : WebhookConfigReader.read("--audit-webhook-config-file", webhookConfigFile));
    }

    private static void requireNonNegative(String option, int value) {
        if (value < 0) {
            throw new CommandException(option + " must not be negative, but is " + value);
        }
    }

    private static AuditPolicy readPolicy(Path file) {
        String name = "the audit policy";
        try {
            return AuditPolicy.parse(TextFiles.read(name, file));
        } catch (AuditException e) {
            throw new CommandException(name + " " + file + ": " + e.getMessage(), e);
        }
    }
}

package io.davit.app.up.flags;

import io.davit.apiserver.audit.AuditException;
import io.davit.apiserver.audit.AuditOptions;
import io.davit.apiserver.audit.AuditPolicy;
import io.davit.apiserver.files.SavedText;
import io.davit.app.cli.Problem;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code davit up} that say what is written down of requests. They are kube-apiserver's. */
public final class AuditFlags {

    @Option(
            names = "--audit-policy-file",
            paramLabel = "FILE",
            description = "Which requests are written down, and how much of them: a Policy of audit.k8s.io/v1.")
    private @Nullable Path policy;

    @Option(
            names = "--audit-log-path",
            paramLabel = "FILE",
            description = "Where they are written, an event per line; - is standard output.")
    private @Nullable Path log;

    @Option(
            names = "--audit-log-maxsize",
            paramLabel = "MIB",
            description = "How large the audit log may be before a new one is begun (default: 100).")
    private int size;

    @Option(
            names = "--audit-log-maxbackup",
            paramLabel = "NUMBER",
            description = "How many full audit logs are kept (default: all).")
    private int backups;

    @Option(
            names = "--audit-log-maxage",
            paramLabel = "DAYS",
            description = "How long full audit logs are kept (default: for ever).")
    private int days;

    @Option(
            names = "--audit-log-compress",
            arity = "0..1",
            fallbackValue = "true",
            description = "Compresses full audit logs.")
    private boolean compress;

    @Option(
            names = "--audit-webhook-config-file",
            paramLabel = "FILE",
            description = "Who is sent the events, in the format of a kubeconfig.")
    private @Nullable Path webhook;

    /** Null when nothing is to be written. */
    public @Nullable AuditOptions read() {
        Map.of("--audit-log-maxsize", size, "--audit-log-maxbackup", backups, "--audit-log-maxage", days)
                .forEach(AuditFlags::requireNumber);
        Path rules = policy;
        if (rules == null) {
            if (log != null || webhook != null) {
                throw new Problem("an audit needs --audit-policy-file: it says which requests are written down");
            }
            return null;
        }
        if (log == null && webhook == null) {
            throw new Problem(
                    "--audit-policy-file needs --audit-log-path, --audit-webhook-config-file or both: they say where to");
        }
        return new AuditOptions(
                policy(rules),
                log == null ? null : new AuditOptions.Log(log, size, backups, days, compress),
                webhook == null ? null : WebhookFile.read("--audit-webhook-config-file", webhook));
    }

    private static void requireNumber(String option, int value) {
        if (value < 0) {
            throw new Problem(option + " must not be negative, but is " + value);
        }
    }

    private static AuditPolicy policy(Path file) {
        String name = "the audit policy";
        try {
            return AuditPolicy.parse(SavedText.read(name, file));
        } catch (AuditException e) {
            throw new Problem(name + " " + file + ": " + e.getMessage(), e);
        }
    }
}

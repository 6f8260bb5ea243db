package io.davit.apiserver.audit;

import io.davit.apiserver.webhook.WebhookTarget;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The audit policy and backends.
 *
 * @param log the log backend; null for none
 * @param webhook the webhook backend; null for none
 */
public record AuditOptions(
        AuditPolicy policy, @Nullable Log log, @Nullable WebhookTarget webhook) {

    /**
     * The options of the log backend, which writes one event per line.
     *
     * @param path the log file; {@code -} for standard output
     * @param maxSizeMegabytes the size at which the file is rotated; 0 for 100
     * @param maxBackups the number of rotated files to retain; 0 retains all
     * @param maxAgeDays how long to retain rotated files; 0 retains them forever
     * @param compress whether to compress rotated files
     */
    public record Log(Path path, int maxSizeMegabytes, int maxBackups, int maxAgeDays, boolean compress) {

        public Log {
            maxSizeMegabytes = maxSizeMegabytes == 0 ? 100 : maxSizeMegabytes;
        }

        boolean isStandardOutput() {
            return path.toString().equals("-");
        }
    }
}

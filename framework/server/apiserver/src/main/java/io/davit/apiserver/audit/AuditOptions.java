package io.davit.apiserver.audit;

import io.davit.apiserver.webhook.WebhookTarget;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * What to write of whom, and where.
 *
 * @param log null for none
 * @param webhook null for none
 */
public record AuditOptions(
        AuditPolicy policy, @Nullable Log log, @Nullable WebhookTarget webhook) {

    /**
     * A file of events, a line each.
     *
     * @param path where; {@code -} is standard output
     * @param megabytes after which a new file is begun; 0 for a hundred
     * @param backups how many full files are kept; 0 for all
     * @param days how long full files are kept; 0 for ever
     * @param compress whether full files are compressed
     */
    public record Log(Path path, int megabytes, int backups, int days, boolean compress) {

        public Log {
            megabytes = megabytes == 0 ? 100 : megabytes;
        }

        boolean isStandardOutput() {
            return path.toString().equals("-");
        }
    }
}

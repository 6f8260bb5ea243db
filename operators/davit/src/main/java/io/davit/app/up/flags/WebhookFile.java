package io.davit.app.up.flags;

import io.davit.apiserver.webhook.WebhookTarget;
import io.davit.app.cli.Problem;
import io.davit.app.client.Access;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads webhook configuration files in kubeconfig format. */
final class WebhookFile {

    private WebhookFile() {}

    /**
     * @param option the flag that specified the file, for error messages
     */
    static WebhookTarget read(String option, Path file) {
        if (Files.notExists(file)) {
            throw new Problem(option + " " + file + " does not exist");
        }
        return read(file);
    }

    /** Reads a file that another configuration file references. */
    static WebhookTarget read(Path file) {
        Access access = Access.read(file);
        return new WebhookTarget(access.server(), access.tls(), access.token());
    }
}

package io.davit.app.up.flags;

import io.davit.apiserver.webhook.WebhookTarget;
import io.davit.app.cli.Problem;
import io.davit.app.client.Access;
import java.nio.file.Files;
import java.nio.file.Path;

/** Files that say how to reach a webhook of the server, in the format of a kubeconfig. */
final class WebhookFile {

    private WebhookFile() {}

    /** @param option which names the file */
    static WebhookTarget read(String option, Path file) {
        if (Files.notExists(file)) {
            throw new Problem("the file of " + option + " " + file + " does not exist");
        }
        return read(file);
    }

    /** One that another file names. */
    static WebhookTarget read(Path file) {
        Access access = Access.read(file);
        return new WebhookTarget(access.server(), access.tls(), access.token());
    }
}

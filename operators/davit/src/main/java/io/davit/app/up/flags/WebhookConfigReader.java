package io.davit.app.up.flags;

import io.davit.admin.client.ClientConfig;
import io.davit.apiserver.webhook.WebhookTarget;
import io.davit.app.cli.CommandException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads webhook configuration files in kubeconfig format. */
final class WebhookConfigReader {

    private WebhookConfigReader() {}

    /**
     * @param option the flag that specified the file, for error messages
     */
    static WebhookTarget read(String option, Path file) {
        if (Files.notExists(file)) {
            throw new CommandException(option + " " + file + " does not exist");
        }
        return read(file);
    }

    /** Reads a file that another configuration file references. */
    static WebhookTarget read(Path file) {
        ClientConfig clientConfig = ClientConfig.read(file);
        return new WebhookTarget(clientConfig.server(), clientConfig.sslContext(), clientConfig.token());
    }
}

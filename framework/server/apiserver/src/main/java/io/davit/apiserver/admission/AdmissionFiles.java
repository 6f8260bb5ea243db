package io.davit.apiserver.admission;

import io.davit.apiserver.webhook.WebhookTarget;
import io.davit.apiserver.webhook.WebhookUsers;
import java.nio.file.Path;

/**
 * Reads the files that an AdmissionConfiguration references. Methods throw with a descriptive message if a file cannot
 * be read.
 */
public interface AdmissionFiles {

    String readText(String path);

    /** Returns the server that a kubeconfig points to. */
    WebhookTarget readWebhookTarget(Path kubeconfig);

    /** Returns the users of a kubeconfig. */
    WebhookUsers readWebhookUsers(Path kubeconfig);
}

package io.davit.apiserver.admission;

import io.davit.apiserver.webhook.WebhookTarget;
import io.davit.apiserver.webhook.WebhookUsers;
import java.nio.file.Path;

/**
 * Reads the files that an AdmissionConfiguration references. Methods throw with a descriptive message if a file cannot
 * be read.
 */
public interface AdmissionFiles {

    String text(String path);

    /** Returns the server that a kubeconfig points to. */
    WebhookTarget target(Path kubeconfig);

    /** Returns the users of a kubeconfig. */
    WebhookUsers users(Path kubeconfig);
}

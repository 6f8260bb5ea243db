package io.davit.apiserver.admission;

import io.davit.apiserver.webhook.WebhookTarget;
import io.davit.apiserver.webhook.WebhookUsers;
import java.nio.file.Path;

/** The files that an AdmissionConfiguration names. What cannot be read fails with a message that tells why. */
public interface AdmissionFiles {

    String text(String path);

    /** The server that a kubeconfig names. */
    WebhookTarget target(Path kubeconfig);

    /** The users of a kubeconfig. */
    WebhookUsers users(Path kubeconfig);
}

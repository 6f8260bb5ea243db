package io.davit.webhook.registration;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.rbac.ClusterRole;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;

/** The ClusterRole of the webhooks stands for their installation when one of its objects has to be created again. */
public final class InstallationRole {

    private InstallationRole() {}

    /**
     * Gives an object the role's labels and annotations, so that Helm knows it, and the role as its owner, so that it does not outlive an uninstall that is
     * under way. Without such a role, or the right to read it, the object stays as it is.
     *
     * @param name of the role
     */
    public static void adopt(KubernetesClient client, String name, HasMetadata object) {
        try {
            ClusterRole role = client.rbac().clusterRoles().withName(name).get();
            if (role != null) {
                object.getMetadata().setLabels(role.getMetadata().getLabels());
                object.getMetadata().setAnnotations(role.getMetadata().getAnnotations());
                object.addOwnerReference(role);
            }
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
                throw e;
            }
        }
    }
}

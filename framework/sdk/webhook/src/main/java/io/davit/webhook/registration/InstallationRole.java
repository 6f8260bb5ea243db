package io.davit.webhook.registration;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.rbac.ClusterRole;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.Map;
import java.util.TreeMap;

/** The ClusterRole of the webhooks stands for their installation when one of its objects has to be created again. */
public final class InstallationRole {

    private InstallationRole() {}

    /**
     * Gives an object the role's marks by which Helm knows what is its own, and the role as its owner, so that it does not outlive an uninstall that is
     * under way. Without such a role, or the right to read it, the object stays as it is.
     *
     * @param name of the role
     */
    public static void adopt(KubernetesClient client, String name, HasMetadata object) {
        try {
            ClusterRole role = client.rbac().clusterRoles().withName(name).get();
            if (role != null) {
                object.getMetadata().setLabels(ownership(role.getMetadata().getLabels()));
                object.getMetadata().setAnnotations(ownership(role.getMetadata().getAnnotations()));
                object.addOwnerReference(role);
            }
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
                throw e;
            }
        }
    }

    /** Not the others: Helm's next upgrade would find a conflict in one that names a version. */
    private static Map<String, String> ownership(Map<String, String> marks) {
        Map<String, String> kept = new TreeMap<>(marks);
        kept.keySet().removeIf(key -> !key.equals("app.kubernetes.io/managed-by") && !key.startsWith("meta.helm.sh/"));
        return kept;
    }
}

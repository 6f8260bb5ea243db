package io.davit.webhook.registration;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.rbac.ClusterRole;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.Map;
import java.util.TreeMap;

/** Uses the webhooks' ClusterRole as the owner of an installation's objects when they have to be recreated. */
public final class ClusterRoleOwnership {

    private ClusterRoleOwnership() {}

    /**
     * Copies the role's Helm ownership metadata to an object and makes the role its owner, so that it does not outlive
     * an uninstall in progress. The object is unchanged if the role is missing or unreadable.
     *
     * @param name the name of the role
     */
    public static void setAsOwner(KubernetesClient client, String name, HasMetadata object) {
        try {
            ClusterRole role = client.rbac().clusterRoles().withName(name).get();
            if (role != null) {
                object.getMetadata()
                        .setLabels(retainHelmOwnershipKeys(role.getMetadata().getLabels()));
                object.getMetadata()
                        .setAnnotations(
                                retainHelmOwnershipKeys(role.getMetadata().getAnnotations()));
                object.addOwnerReference(role);
            }
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
                throw e;
            }
        }
    }

    /** Copies only the ownership keys. One that contains a version would conflict in Helm's next upgrade. */
    private static Map<String, String> retainHelmOwnershipKeys(Map<String, String> entries) {
        Map<String, String> retained = new TreeMap<>(entries);
        retained.keySet()
                .removeIf(key -> !key.equals("app.kubernetes.io/managed-by") && !key.startsWith("meta.helm.sh/"));
        return retained;
    }
}

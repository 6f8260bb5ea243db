package io.davit.admission.cluster;

import io.davit.operator.client.ClusterClient;
import io.fabric8.kubernetes.api.model.authentication.SelfSubjectReview;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;

/** Asks the API server as which user the service authenticates. */
public final class OwnUser {

    private OwnUser() {}

    /** Returns the user's name, or an empty string if the cluster has withdrawn the default permission to ask. */
    public static String name(ClusterClient api) {
        try {
            return api.send(
                            "POST",
                            "/apis/authentication.k8s.io/v1/selfsubjectreviews",
                            "application/json",
                            new SelfSubjectReview(),
                            SelfSubjectReview.class)
                    .getStatus()
                    .getUserInfo()
                    .getUsername();
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_FORBIDDEN) {
                return "";
            }
            throw e;
        }
    }
}

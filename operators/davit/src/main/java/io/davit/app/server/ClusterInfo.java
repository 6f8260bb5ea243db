package io.davit.app.server;

import io.davit.apiserver.DavitServer;
import io.davit.model.error.ApiException;
import io.davit.model.error.Reason;
import io.davit.pki.Pem;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The public ConfigMap {@code kube-public/cluster-info}, from which joining nodes discover the server's URL and CA.
 *
 * @see <a href="https://kubernetes.io/docs/reference/setup-tools/kubeadm/implementation-details/#create-the-public-cluster-info-configmap">kubeadm's
 *     cluster-info</a>
 */
final class ClusterInfo {

    private static final Logger LOG = LoggerFactory.getLogger(ClusterInfo.class);

    private static final String MANIFESTS = """
            apiVersion: rbac.authorization.k8s.io/v1
            kind: Role
            metadata: {name: "davit:cluster-info", namespace: kube-public}
            rules: [{apiGroups: [""], resources: [configmaps], resourceNames: [cluster-info], verbs: [get]}]
            ---
            apiVersion: rbac.authorization.k8s.io/v1
            kind: RoleBinding
            metadata: {name: "davit:cluster-info", namespace: kube-public}
            roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: "davit:cluster-info"}
            subjects:
            - {apiGroup: rbac.authorization.k8s.io, kind: User, name: "system:anonymous"}
            - {apiGroup: rbac.authorization.k8s.io, kind: Group, name: "system:bootstrappers"}
            ---
            apiVersion: v1
            kind: ConfigMap
            metadata: {name: cluster-info, namespace: kube-public}
            data:
              kubeconfig: |
                apiVersion: v1
                kind: Config
                clusters:
                - name: ""
                  cluster:
                    server: %s
                    certificate-authority-data: %s
            """;

    private ClusterInfo() {}

    /** Applies the ConfigMap and the permission to read it. Changes by an administrator, such as a load balancer's URL, are kept. */
    static void publish(DavitServer server, URI address) {
        String authority = Pem.certificates(List.of(server.options().keyring().authority()));
        String manifests = MANIFESTS.formatted(
                address, Base64.getEncoder().encodeToString(authority.getBytes(StandardCharsets.US_ASCII)));
        for (ObjectNode object : BundledManifests.read(manifests)) {
            try {
                BundledManifests.apply(server.registry(), object, "davit", false);
            } catch (ApiException e) {
                if (e.reason() != Reason.CONFLICT) {
                    LOG.warn("Failed to publish kube-public/cluster-info: {}", e.getMessage());
                }
            }
        }
    }
}

package io.davit.app.server;

import io.davit.apiserver.DavitServer;
import io.davit.app.cli.CommandException;
import io.davit.assembly.BundledManifests;
import io.davit.kinds.codec.YamlBody;
import io.davit.pki.Pem;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;

/**
 * The public ConfigMap {@code kube-public/cluster-info}, from which joining nodes discover the server's URL and CA.
 *
 * @see <a href="https://kubernetes.io/docs/reference/setup-tools/kubeadm/implementation-details/#create-the-public-cluster-info-configmap">kubeadm's
 *     cluster-info</a>
 */
public final class ClusterInfo {

    public static final String CONFIG_MAP_PATH = "/api/v1/namespaces/kube-public/configmaps/cluster-info";

    private static final String MANIFEST_TEMPLATE = """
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
        String caData = Pem.certificates(List.of(server.options().keyring().authority()));
        String manifests = MANIFEST_TEMPLATE.formatted(
                address, Base64.getEncoder().encodeToString(caData.getBytes(StandardCharsets.US_ASCII)));
        BundledManifests.parse(manifests)
                .forEach(object -> BundledManifests.applyOrLog(server.registry(), object, false));
    }

    /** Returns the server's URL in the ConfigMap's kubeconfig. */
    public static URI parseServerUrl(String kubeconfig) {
        try {
            URI server = new URI(YamlBody.read(kubeconfig.getBytes(StandardCharsets.UTF_8))
                    .root()
                    .at("/clusters/0/cluster/server")
                    .asString(""));
            if (server.getHost() != null) {
                return server;
            }
        } catch (YamlBody.InvalidYamlException | URISyntaxException e) {
            // reported below
        }
        throw new CommandException(
                "the ConfigMap kube-public/cluster-info has no server URL: delete it and restart the server");
    }
}

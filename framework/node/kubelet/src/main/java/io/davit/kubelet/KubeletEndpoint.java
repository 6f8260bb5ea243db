package io.davit.kubelet;

import io.davit.kubelet.access.ClusterView;
import io.davit.kubelet.access.PodAccess;
import io.davit.kubelet.server.KubeletApi;
import io.davit.kubelet.server.KubeletServer;
import io.davit.network.state.NetworkInformers;
import io.davit.network.state.NetworkState;
import io.davit.operator.cache.Cache;
import io.davit.operator.cache.Key;
import io.davit.operator.client.ClusterClient;
import io.davit.operator.controller.Cluster;
import io.davit.pki.Pem;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeAddress;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.NodeDaemonEndpoints;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.internal.CertUtils;
import java.io.IOException;
import java.io.InputStream;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The kubelet endpoint that all nodes of this process share: one local port, with a distinct host name per node.
 *
 * @param fingerprint the fingerprint of the serving certificate
 * @param podAccess access to the nodes' containers
 */
record KubeletEndpoint(int port, String fingerprint, PodAccess podAccess) {

    private static final String CERTIFICATE_ANNOTATION = "davit.io/kubelet-certificate";
    private static final String INTERNAL_DNS_ADDRESS_TYPE = "InternalDNS";

    /**
     * @param isLocal tests whether a pod is on a node of this process
     */
    static KubeletEndpoint open(
            Cluster cluster, NodeClients clients, ContainerRuntime runtime, Cache<Pod> pods, Predicate<Pod> isLocal) {
        ClusterView view = new NodeClusterView(cluster, clients, NetworkInformers.of(cluster), pods, isLocal);
        PodAccess access = runtime.podAccess(view);
        KubeletApi kubeletApi = new KubeletApi(view, access);
        KubeletServer server =
                KubeletServer.start(kubeletApi, loadClientCas(cluster.client().getConfiguration()));
        cluster.onStop(server);
        return new KubeletEndpoint(server.port(), server.fingerprint(), access);
    }

    private record NodeClusterView(
            Cluster cluster,
            NodeClients clients,
            NetworkInformers informers,
            Cache<Pod> podCache,
            Predicate<Pod> isLocal)
            implements ClusterView {

        @Override
        public ClusterClient apiForNode(String node) {
            return clients.forNode(node).api();
        }

        @Override
        public Collection<Pod> pods() {
            return podCache.all();
        }

        @Override
        public Optional<Pod> findLocalPod(String namespace, String name) {
            return podCache.get(new Key(namespace, name)).filter(isLocal);
        }

        @Override
        public NetworkState networkState() {
            return informers.state();
        }

        @Override
        public Instant now() {
            return cluster.now();
        }

        @Override
        public void requeue(Pod pod) {
            cluster.enqueue(Key.of(pod));
        }
    }

    /** Returns the client CAs. As in other clusters, the API server's CA also signs its clients' certificates. */
    private static List<X509Certificate> loadClientCas(Config config) {
        try (InputStream in = CertUtils.getInputStreamFromDataOrFile(config.getCaCertData(), config.getCaCertFile())) {
            return in == null ? List.of() : Pem.certificates(in.readAllBytes());
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException("cannot read the API server's CA certificate: " + e.getMessage(), e);
        }
    }

    private static String hostName(Node node) {
        return node.getMetadata().getName() + ".localhost";
    }

    boolean isAdvertisedBy(Node node) {
        Map<String, String> annotations = node.getMetadata().getAnnotations();
        NodeDaemonEndpoints endpoints = node.getStatus().getDaemonEndpoints();
        return annotations != null
                && fingerprint.equals(annotations.get(CERTIFICATE_ANNOTATION))
                && endpoints != null
                && endpoints.getKubeletEndpoint() != null
                && endpoints.getKubeletEndpoint().getPort() == port;
    }

    /** Returns the Node with this endpoint advertised. */
    Node addToNode(Node node) {
        List<NodeAddress> others = node.getStatus().getAddresses().stream()
                .filter(address -> !address.getType().equals(INTERNAL_DNS_ADDRESS_TYPE))
                .toList();
        return new NodeBuilder(node)
                .editMetadata()
                .addToAnnotations(Map.of(CERTIFICATE_ANNOTATION, fingerprint))
                .endMetadata()
                .editStatus()
                .withAddresses(others)
                .addNewAddress(hostName(node), INTERNAL_DNS_ADDRESS_TYPE)
                .withNewDaemonEndpoints()
                .withNewKubeletEndpoint(port)
                .endDaemonEndpoints()
                .endStatus()
                .build();
    }
}

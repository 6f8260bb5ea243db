package io.davit.cri;

import io.davit.cri.api.CriClient;
import io.davit.cri.linux.Mounts;
import io.davit.cri.network.NodeNetwork;
import io.davit.cri.pods.CriRuntime;
import io.davit.cri.pods.NodeContext;
import io.davit.cri.settings.NodeSettings;
import io.davit.kubelet.access.ClusterView;
import io.davit.kubelet.server.KubeletApi;
import io.davit.kubelet.server.KubeletServer;
import io.davit.kubelet.volumes.PvcMounts;
import io.davit.network.state.NetworkState;
import io.davit.operator.cache.Cache;
import io.davit.operator.cache.Key;
import io.davit.operator.client.ClusterClient;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The kubelet of this machine. It runs as a controller whose client is authenticated as the node. */
public final class ContainerNode implements Controller {

    private static final Logger LOG = LoggerFactory.getLogger(ContainerNode.class);
    private static final Key NODE_STATUS_QUEUE_KEY = new Key(null, "status");
    private static final Duration RETRY_DELAY = Duration.ofMillis(250);
    private static final int FAST_RETRY_LIMIT = 40;

    private final NodeSettings settings;
    private final List<X509Certificate> caCertificates;
    private final Runnable onReady;
    private final Consumer<InetSocketAddress> relayAddressListener;

    /**
     * @param caCertificates the CAs that sign the API server's client certificate
     * @param onReady called whenever the node becomes ready
     * @param relayAddressListener receives the address at which pods reach an API server that listens on loopback
     */
    public ContainerNode(
            NodeSettings settings,
            List<X509Certificate> caCertificates,
            Runnable onReady,
            Consumer<InetSocketAddress> relayAddressListener) {
        this.settings = settings;
        this.caCertificates = caCertificates;
        this.onReady = onReady;
        this.relayAddressListener = relayAddressListener;
    }

    @Override
    public String name() {
        return "node";
    }

    @Override
    public Reconciler start(Cluster cluster) {
        NodeReconciler nodeReconciler = new NodeReconciler(cluster);
        cluster.enqueue(NODE_STATUS_QUEUE_KEY);
        cluster.enqueue(NodeNetwork.QUEUE_KEY);
        cluster.enqueue(PodEvictor.QUEUE_KEY);
        return nodeReconciler::reconcile;
    }

    private final class NodeReconciler implements ClusterView {

        private final Cluster cluster;
        private final NodeNetwork network;
        private final NodeContext nodeContext;
        private final CriRuntime runtime;
        private final Cache<Node> nodeCache;
        private final NodePodManager nodePods;
        private final PodEvictor evictor;
        private final PressureMonitor pressureMonitor = new PressureMonitor(settings);
        private final NodeStatusReporter statusReporter;
        private final Optional<StaticPods> staticPods;
        private boolean started;
        private int notReadyCount = 1;

        NodeReconciler(Cluster cluster) {
            this.cluster = cluster;
            CriClient cri = new CriClient(settings.runtimeSocket());
            cluster.onStop(cri);
            this.network = new NodeNetwork(cluster, settings, cri, relayAddressListener);
            cluster.onStop(network);
            this.nodeContext = new NodeContext(
                    cluster,
                    settings,
                    cri,
                    network,
                    new PvcMounts(cluster),
                    NodeStatusReporter.allocatable(settings),
                    resolveCgroupParent(cri),
                    RuntimeOwnership.sandboxLabels(settings.directory()));
            this.runtime = new CriRuntime(nodeContext);
            cluster.onStop(runtime);
            this.nodeCache = cluster.watch(
                    Node.class,
                    each -> each.getMetadata().getName().equals(settings.name()) ? NODE_STATUS_QUEUE_KEY : null);
            this.nodePods = new NodePodManager(nodeContext, runtime, nodeCache);
            this.evictor = new PodEvictor(
                    nodeContext, runtime, nodePods, pressureMonitor, runtime.podAccess(this)::resourceUsage);
            KubeletServer server = KubeletServer.start(
                    new KubeletApi(this, runtime.podAccess(this), settings.name()),
                    caCertificates,
                    settings.listenAddress());
            cluster.onStop(server);
            this.statusReporter = new NodeStatusReporter(nodeContext, pressureMonitor, server, runtime.version());
            this.staticPods = settings.staticPodPath().map(directory -> new StaticPods(cluster, directory));
            cluster.cache(PersistentVolume.class).onChange(change -> reclaimReleasedVolume(change.object()));
        }

        Result reconcile(Key key) throws IOException {
            if (key.equals(NODE_STATUS_QUEUE_KEY)) {
                return sendHeartbeat();
            }
            if (key.equals(PodEvictor.QUEUE_KEY)) {
                return evictor.reconcile();
            }
            return key.equals(NodeNetwork.QUEUE_KEY) ? network.reconcile() : nodePods.reconcile(key);
        }

        private Result sendHeartbeat() throws IOException {
            if (!started) {
                started = true;
                runtime.startWatching();
                // Otherwise a restart would report a working node as not ready, and its pods would lose their traffic.
                network.reconcile();
            }
            Optional<Node> localNode = nodeCache.get(new Key(null, settings.name()));
            Optional<String> problem = statusReporter.syncNodeStatus(localNode, cluster.now());
            if (problem.isEmpty() && notReadyCount > 0) {
                onReady.run();
            }
            notReadyCount = problem.isEmpty() ? 0 : notReadyCount + 1;
            if (notReadyCount == FAST_RETRY_LIMIT) {
                LOG.warn("Node {} is not ready: {}", settings.name(), problem.orElse(""));
            }
            if (staticPods.isPresent() && localNode.isPresent()) {
                staticPods.get().sync(localNode.get(), nodePods.all());
            }
            return Result.requeueAfter(
                    notReadyCount > 0 && notReadyCount < FAST_RETRY_LIMIT
                            ? RETRY_DELAY
                            : NodeStatusReporter.UPDATE_INTERVAL);
        }

        /** Deletes the data of a released volume. A volume that is merely missing keeps its data. */
        private void reclaimReleasedVolume(PersistentVolume volume) {
            Path directory = nodeContext
                    .directory()
                    .persistentVolumesDirectory()
                    .resolve(volume.getMetadata().getName());
            if (volume.getSpec().getLocal() != null
                    && directory.toString().equals(volume.getSpec().getLocal().getPath())
                    && "Delete".equals(volume.getSpec().getPersistentVolumeReclaimPolicy())
                    && volume.getStatus() != null
                    && "Released".equals(volume.getStatus().getPhase())) {
                Thread.ofVirtual().name("reclaim-volume").start(() -> deleteVolumeDirectory(directory));
            }
        }

        private synchronized void deleteVolumeDirectory(Path volume) {
            try {
                Mounts.unmountAndDelete(volume);
                Files.deleteIfExists(nodeContext.directory().usageMarker(volume));
            } catch (IOException | UncheckedIOException e) {
                LOG.warn("The released volume {} was not deleted: {}", volume, e.toString());
            }
        }

        private String resolveCgroupParent(CriClient cri) {
            boolean systemd = cri.runtimeConfigJson().replace(" ", "").contains("\"SystemdCgroup\":true");
            return systemd
                    ? "kubepods.slice"
                    : Path.of("/", settings.cgroupRoot(), "kubepods").toString();
        }

        @Override
        public ClusterClient apiForNode(String name) {
            return cluster.api();
        }

        @Override
        public Collection<Pod> pods() {
            return nodePods.all();
        }

        @Override
        public Optional<Pod> findLocalPod(String namespace, String name) {
            return nodePods.get(new Key(namespace, name));
        }

        @Override
        public NetworkState networkState() {
            return network.state();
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
}

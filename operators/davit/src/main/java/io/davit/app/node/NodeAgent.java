package io.davit.app.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.davit.admin.client.ClientException;
import io.davit.controllers.ControlPlane;
import io.davit.cri.ContainerNode;
import io.davit.cri.linux.NodeException;
import io.davit.cri.settings.NodeSettings;
import io.davit.pki.Kubeconfig;
import io.davit.pki.Pem;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs this machine's node agent, and restarts it when its certificate is renewed. Restarts do not affect pods. */
public final class NodeAgent {

    private static final Logger LOG = LoggerFactory.getLogger(NodeAgent.class);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(2);
    private static final Duration RENEWAL_CHECK_INTERVAL = Duration.ofHours(1);

    private final NodeSettings settings;
    private final NodeIdentity identity;
    private final Runnable onReady;
    private final Consumer<InetSocketAddress> apiServerProxyAddressListener;

    /**
     * @param onReady called whenever the node becomes ready
     * @param apiServerProxyAddressListener receives the address at which pods reach an API server that listens on loopback
     */
    public NodeAgent(
            NodeSettings settings,
            NodeIdentity identity,
            Runnable onReady,
            Consumer<InetSocketAddress> apiServerProxyAddressListener) {
        this.settings = settings;
        this.identity = identity;
        this.onReady = onReady;
        this.apiServerProxyAddressListener = apiServerProxyAddressListener;
    }

    /** Runs until the thread is interrupted, waiting whenever the API server or the runtime is unavailable. */
    public void run(Kubeconfig initialKubeconfig) throws InterruptedException {
        Kubeconfig current = initialKubeconfig;
        while (true) {
            try (ControlPlane _ = start(current)) {
                current = awaitCertificateRenewal(current);
            }
        }
    }

    private Kubeconfig awaitCertificateRenewal(Kubeconfig current) throws InterruptedException {
        while (true) {
            try {
                Kubeconfig next = identity.renewIfDue(current, Instant.now());
                if (!next.equals(current)) {
                    return next;
                }
            } catch (NodeException | ClientException e) {
                LOG.warn("Cannot renew the node certificate: {}", e.getMessage());
            }
            Thread.sleep(RENEWAL_CHECK_INTERVAL);
        }
    }

    private ControlPlane start(Kubeconfig kubeconfig) throws InterruptedException {
        Config config = new ConfigBuilder(Config.empty())
                .withMasterUrl(kubeconfig.server().toString())
                .withCaCertData(encodeBase64(Pem.certificates(List.of(kubeconfig.authority()))))
                .withClientCertData(encodeBase64(kubeconfig.user().certificatePem()))
                .withClientKeyData(encodeBase64(kubeconfig.user().keyPem()))
                .withClientKeyAlgo("RSA")
                .build();
        String lastMessage = "";
        while (true) {
            try {
                return ControlPlane.start(
                        config,
                        List.of(new ContainerNode(
                                settings, List.of(kubeconfig.authority()), onReady, apiServerProxyAddressListener)));
            } catch (RuntimeException e) {
                if (!lastMessage.equals(e.toString()) && !Thread.currentThread().isInterrupted()) {
                    lastMessage = e.toString();
                    LOG.warn("Cannot start the node agent, retrying: {}", e.getMessage());
                }
                Thread.sleep(RETRY_DELAY);
            }
        }
    }

    private static String encodeBase64(String pem) {
        return Base64.getEncoder().encodeToString(pem.getBytes(UTF_8));
    }
}

package io.davit.app.kubeadm;

import io.davit.apiserver.discovery.ServerVersion;
import io.davit.app.network.ClusterCidrs;
import io.davit.assembly.BundledManifests;
import io.davit.registry.Registry;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import tools.jackson.databind.node.ObjectNode;

/**
 * Renders the configuration that {@code kubeadm join} downloads, and the addons.
 *
 * @see <a href="https://kubernetes.io/docs/reference/setup-tools/kubeadm/implementation-details/">kubeadm's implementation details</a>
 */
public final class KubeadmManifests {

    public static final String DEFAULT_IMAGE_REPOSITORY = "registry.k8s.io";
    public static final String KUBEADM_CONFIG_PATH = "/api/v1/namespaces/kube-system/configmaps/kubeadm-config";

    /** kubeadm expects cluster DNS at this offset in the Service range. */
    private static final int CLUSTER_DNS_IP_OFFSET = 10;

    private final Supplier<ClusterCidrs> ranges;
    private final String imageRepository;

    public KubeadmManifests(Supplier<ClusterCidrs> ranges, String imageRepository) {
        this.ranges = ranges;
        this.imageRepository = imageRepository;
    }

    /** Applies kubeadm's ConfigMaps and RBAC rules. An administrator's changes are kept, except in the record of the server's flags. */
    public void publishJoinConfiguration(Registry registry) {
        for (ObjectNode object : BundledManifests.parse(render("join"))) {
            BundledManifests.applyOrLog(
                    registry, object, BundledManifests.apiPath(object).equals(KUBEADM_CONFIG_PATH));
        }
    }

    /** @param server the URL at which nodes reach the API server */
    List<ObjectNode> renderAddon(String name, URI server) {
        return BundledManifests.parse(render(name).replace("${server}", server.toString()));
    }

    private String render(String name) {
        ClusterCidrs cluster = ranges.get();
        try (InputStream in = Objects.requireNonNull(KubeadmManifests.class.getResourceAsStream(name + ".yaml"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .replace("${version}", ServerVersion.GIT_VERSION)
                    .replace("${repository}", imageRepository)
                    // Mirrors are flat, as with kubeadm.
                    .replace(
                            "${dnsRepository}",
                            imageRepository.equals(DEFAULT_IMAGE_REPOSITORY)
                                    ? imageRepository + "/coredns"
                                    : imageRepository)
                    .replace("${serviceSubnet}", cluster.services().toString())
                    .replace("${podSubnet}", cluster.pods().toString())
                    .replace(
                            "${clusterDNS}",
                            cluster.services().addressAt(CLUSTER_DNS_IP_OFFSET).toString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

package io.davit.app.kubeadm;

import io.davit.apiserver.discovery.ServerVersion;
import io.davit.app.network.ClusterRanges;
import io.davit.app.server.BundledManifests;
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

    public static final String DEFAULT_REPOSITORY = "registry.k8s.io";
    public static final String CONFIG_PATH = "/api/v1/namespaces/kube-system/configmaps/kubeadm-config";

    /** kubeadm expects cluster DNS at this offset in the Service range. */
    private static final int DNS_OFFSET = 10;

    private final Supplier<ClusterRanges> ranges;
    private final String repository;

    public KubeadmManifests(Supplier<ClusterRanges> ranges, String repository) {
        this.ranges = ranges;
        this.repository = repository;
    }

    /** Applies kubeadm's ConfigMaps and RBAC rules. An administrator's changes are kept, except in the record of the server's flags. */
    public void publishJoinConfiguration(Registry registry) {
        for (ObjectNode object : BundledManifests.read(render("join"))) {
            BundledManifests.applyOrLog(
                    registry, object, BundledManifests.path(object).equals(CONFIG_PATH));
        }
    }

    /** @param server the URL at which nodes reach the API server */
    List<ObjectNode> renderAddon(String name, URI server) {
        return BundledManifests.read(render(name).replace("${server}", server.toString()));
    }

    private String render(String name) {
        ClusterRanges cluster = ranges.get();
        try (InputStream in = Objects.requireNonNull(KubeadmManifests.class.getResourceAsStream(name + ".yaml"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .replace("${version}", ServerVersion.GIT_VERSION)
                    .replace("${repository}", repository)
                    // Mirrors are flat, as with kubeadm.
                    .replace(
                            "${dnsRepository}",
                            repository.equals(DEFAULT_REPOSITORY) ? repository + "/coredns" : repository)
                    .replace("${serviceSubnet}", cluster.services().toString())
                    .replace("${podSubnet}", cluster.pods().toString())
                    .replace(
                            "${clusterDNS}",
                            cluster.services().addressAt(DNS_OFFSET).toString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

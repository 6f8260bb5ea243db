package io.davit.cri.settings;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The settings of a node.
 *
 * @param address the node's IPv4 address
 * @param directory the absolute path of the directory for pod files
 * @param runtimeSocket the container runtime's socket
 * @param listenAddress the address at which the API server reaches the agent
 * @param resolvConf the file that lists the upstream DNS servers
 * @param cgroupRoot the parent of the {@code kubepods} cgroup
 * @param staticPodPath a directory of static pod manifests
 */
public record NodeSettings(
        String name,
        String address,
        Path directory,
        Path runtimeSocket,
        InetSocketAddress listenAddress,
        Path resolvConf,
        String cgroupRoot,
        int maxPods,
        EvictionThresholds evictionThresholds,
        Optional<Path> staticPodPath) {}

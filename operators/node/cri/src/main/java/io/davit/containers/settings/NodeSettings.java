package io.davit.containers.settings;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The settings of a node.
 *
 * @param address the node's IPv4 address
 * @param directory absolute, for the pods' files
 * @param socket of the container runtime
 * @param listening where the API server reaches the agent
 * @param resolvConf names the DNS servers for names outside the cluster
 * @param cgroupRoot under which the cgroup {@code kubepods} is made
 * @param staticPods a directory of pod manifests
 */
public record NodeSettings(
        String name,
        String address,
        Path directory,
        Path socket,
        InetSocketAddress listening,
        Path resolvConf,
        String cgroupRoot,
        int maxPods,
        Thresholds eviction,
        Optional<Path> staticPods) {}

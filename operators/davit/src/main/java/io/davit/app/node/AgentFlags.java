package io.davit.app.node;

import io.davit.app.cli.CommandException;
import io.davit.app.help.OptionGroup;
import io.davit.app.help.OptionGroup.Heading;
import io.davit.cri.NodeSetup;
import io.davit.cri.linux.HostInfo;
import io.davit.cri.linux.NodeException;
import io.davit.cri.settings.EvictionThresholds;
import io.davit.cri.settings.NodeSettings;
import io.davit.model.internal.Loopback;
import io.davit.model.name.Ip;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of a node that runs containers, named after the kubelet's flags. */
@OptionGroup(Heading.NODES)
public final class AgentFlags {

    public static final int KUBELET_PORT = 10_250;

    @Mixin
    private RuntimeEndpointOption runtimeEndpoint = new RuntimeEndpointOption();

    @Option(names = "--node-name", paramLabel = "NAME", description = "The node's name (default: the host name).")
    private @Nullable String nodeName;

    @Option(
            names = "--node-ip",
            paramLabel = "IP",
            description = "The node's IPv4 address (default: the address of the default route's interface).")
    private @Nullable String nodeIp;

    @Option(
            names = "--max-pods",
            paramLabel = "NUMBER",
            description = "The maximum number of pods on the node (default: 110).")
    private int maxPods = 110;

    @Option(
            names = "--resolv-conf",
            paramLabel = "FILE",
            description = "The resolver configuration for names outside the cluster (default: /etc/resolv.conf).")
    private @Nullable Path resolvConf;

    @Option(
            names = "--pod-manifest-path",
            paramLabel = "DIR",
            description = "A directory of static pods (default: none).")
    private @Nullable Path staticPodDirectory;

    @Option(names = "--cgroup-root", paramLabel = "PATH", description = "The parent cgroup of kubepods (default: /).")
    private String cgroupRoot = "/";

    @Option(
            names = "--eviction-hard",
            paramLabel = "THRESHOLDS",
            description =
                    "Hard eviction thresholds; empty disables eviction (default: memory.available<100Mi,nodefs.available<10%%).")
    private String evictionHard = EvictionThresholds.DEFAULT_THRESHOLDS;

    /** Returns the node's directory within a data directory. */
    static Path nodeDirectory(Path data) {
        Path absolute = data.toAbsolutePath().normalize();
        try {
            return (Files.exists(absolute) ? absolute.toRealPath() : absolute).resolve("node");
        } catch (IOException e) {
            throw NodeException.of("cannot use --data", e);
        }
    }

    /**
     * Validates the options, then runs the preflight checks.
     *
     * @param advertised the node's address unless {@code --node-ip} is set; may be empty
     * @param loopbackOnly whether the API server listens on loopback only, so that the agent can too
     */
    public NodeSettings toSettings(Path data, String advertised, boolean loopbackOnly) {
        if (maxPods < 1 || maxPods > 250) {
            throw new CommandException("--max-pods must be between 1 and 250, not " + maxPods);
        }
        if (staticPodDirectory != null && !Files.isDirectory(staticPodDirectory)) {
            throw new CommandException("--pod-manifest-path " + staticPodDirectory + " is not a directory");
        }
        if (resolvConf != null && (!Files.isReadable(resolvConf) || Files.isDirectory(resolvConf))) {
            throw new CommandException("--resolv-conf " + resolvConf + " cannot be read");
        }
        if (nodeName != null) {
            validateName(nodeName);
        }
        EvictionThresholds thresholds = evictionThresholds();
        NodeSetup.runPreflightChecks(runtimeEndpoint.socketPath());
        NodeSetup.checkOwnership(nodeDirectory(data), runtimeEndpoint.socketPath());
        String nodeAddress = resolveNodeIp(advertised);
        return new NodeSettings(
                validateName(nodeName != null ? nodeName : HostInfo.hostname()),
                nodeAddress,
                nodeDirectory(data),
                runtimeEndpoint.socketPath(),
                loopbackOnly ? Loopback.ipv4(0) : new InetSocketAddress(nodeAddress, KUBELET_PORT),
                resolvConf != null ? resolvConf : Path.of("/etc/resolv.conf"),
                cgroupRoot,
                maxPods,
                thresholds,
                Optional.ofNullable(staticPodDirectory));
    }

    private static String validateName(String name) {
        if (!name.matches("[a-z0-9]([-.a-z0-9]{0,61}[a-z0-9])?")) {
            throw new CommandException(
                    "--node-name must be at most 63 lower-case letters, digits, '-' and '.', not \"" + name + "\"");
        }
        return name;
    }

    private EvictionThresholds evictionThresholds() {
        try {
            return EvictionThresholds.parse(evictionHard);
        } catch (IllegalArgumentException e) {
            throw new CommandException("--eviction-hard " + e.getMessage(), e);
        }
    }

    private String resolveNodeIp(String advertised) {
        if (nodeIp == null) {
            return Optional.of(advertised)
                    .filter(AgentFlags::isHostIpv4Address)
                    .or(HostInfo::findPrimaryAddress)
                    .orElseThrow(() -> new CommandException(
                            "a node needs a non-loopback IPv4 address, and this machine has none"));
        }
        if (!isHostIpv4Address(nodeIp)) {
            throw new CommandException(
                    "--node-ip must be an IPv4 address of this machine other than loopback, not \"" + nodeIp + "\"");
        }
        return nodeIp;
    }

    private static boolean isHostIpv4Address(String address) {
        Ip ip = Ip.strict(address);
        return ip != null
                && ip.isV4()
                && !ip.isLoopback()
                && HostInfo.findInterfaceByAddress(address).isPresent();
    }
}

package io.davit.app.up.flags;

import io.davit.admin.client.ClientConfig;
import io.davit.apiserver.DavitServerOptions;
import io.davit.apiserver.ServerInternals;
import io.davit.app.kubeadm.AddonController;
import io.davit.app.kubeadm.KubeadmManifests;
import io.davit.app.network.ClusterCidrs;
import io.davit.app.node.AgentFlags;
import io.davit.app.node.NodeAgent;
import io.davit.app.node.NodeCommand;
import io.davit.app.node.NodeIdentity;
import io.davit.app.node.NodeRbac;
import io.davit.app.server.RunningServer;
import io.davit.app.server.ServerAddresses;
import io.davit.assembly.BundledManifests;
import io.davit.cri.NodeSetup;
import io.davit.cri.network.NodeIpamController;
import io.davit.cri.network.NodeLoadBalancerController;
import io.davit.cri.settings.NodeSettings;
import io.davit.kubelet.volumes.LocalVolumeProvisioner;
import io.davit.loadbalancer.IngressController;
import io.davit.metricsserver.MetricsServer;
import io.davit.operator.controller.Controller;
import io.davit.registry.Registry;
import java.io.Closeable;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The {@code davit up} options that select simulated or real nodes. */
public final class RuntimeFlags {

    private static final int SSH_PORT = 22;

    enum RuntimeType {
        SIMULATED,
        CONTAINERD,
        NONE
    }

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--runtime",
            paramLabel = "RUNTIME",
            description =
                    "The pod runtime: simulated, containerd on this machine (requires root), or none for a control plane whose nodes are other machines (default: simulated).")
    private RuntimeType runtimeType = RuntimeType.SIMULATED;

    @Mixin
    private NetworkFlags networkFlags = new NetworkFlags();

    @Mixin
    private AddonFlags addonFlags = new AddonFlags();

    @Mixin
    private AgentFlags agentFlags = new AgentFlags();

    private @Nullable NodeSettings nodeSettings;

    public boolean usesRealNodes() {
        return runtimeType != RuntimeType.SIMULATED;
    }

    /**
     * Validates the options and the machine, and returns the controllers that real nodes need.
     *
     * @param loadBalancerEnabled whether LoadBalancer Services and Ingresses are served
     */
    public List<Controller> createNodeControllers(
            Path data, ServerAddresses serverAddresses, int port, boolean loadBalancerEnabled) {
        rejectOptionIf(usesRealNodes(), "--nodes", "is for --runtime simulated");
        List.of(ClusterCidrs.POD_CIDR_FLAG, "--addons", "--image-repository")
                .forEach(option -> rejectOptionIf(!usesRealNodes(), option, "needs --runtime containerd or none"));
        CommandSpec.forAnnotatedObject(new AgentFlags())
                .options()
                .forEach(option -> rejectOptionIf(
                        runtimeType != RuntimeType.CONTAINERD, option.longestName(), "needs --runtime containerd"));
        if (!usesRealNodes()) {
            return List.of();
        }
        List<Controller> all = new ArrayList<>(List.of(
                new NodeIpamController(() -> networkFlags.ranges().pods()),
                new AddonController(addonFlags.addons(), kubeadmManifests()),
                LocalVolumeProvisioner.forRealNodes(),
                new MetricsServer()));
        if (runtimeType == RuntimeType.CONTAINERD) {
            nodeSettings =
                    agentFlags.toSettings(data, serverAddresses.advertiseAddress(), serverAddresses.isLoopbackOnly());
        }
        if (loadBalancerEnabled) {
            all.add(new NodeLoadBalancerController(Set.copyOf(List.of(SSH_PORT, port, AgentFlags.KUBELET_PORT))));
        }
        if (loadBalancerEnabled && nodeSettings != null) {
            all.add(IngressController.forRealNode(nodeSettings.address()));
        }
        return all;
    }

    /** Returns the settings for the address ranges. They read the store, so encryption must be configured first. */
    public UnaryOperator<DavitServerOptions> networkCustomizer() {
        return networkFlags.toCustomizer(usesRealNodes());
    }

    /** Creates the objects that real nodes need. The server writes them itself, because no webhook runs before a node does. */
    public void applyNodeManifests(Registry registry) {
        if (usesRealNodes()) {
            kubeadmManifests().publishJoinConfiguration(registry);
        }
        if (nodeSettings != null) {
            NodeRbac.grantNodePermissions(object -> BundledManifests.applyOrLog(registry, object, true));
        }
    }

    /**
     * Starts the local node agent, if this machine is a node.
     *
     * @param onFailure called if the node fails permanently
     * @return a callback that stops the agent but leaves pods running
     */
    public Runnable startNode(RunningServer server, PrintWriter out, Consumer<RuntimeException> onFailure) {
        NodeSettings settings = nodeSettings;
        return settings == null
                ? () -> {}
                : NodeCommand.startInBackground(() -> runNodeAgent(settings, server, out), onFailure);
    }

    private static void runNodeAgent(NodeSettings settings, RunningServer server, PrintWriter out)
            throws InterruptedException, IOException {
        try (Closeable _ = NodeSetup.lock(settings.directory(), settings.runtimeSocket())) {

            NodeIdentity identity = new NodeIdentity(settings.directory(), settings.name());
            new NodeAgent(
                            settings,
                            identity,
                            () -> NodeCommand.printReady(out, settings),
                            ServerInternals.of(server.server())::advertiseRelay)
                    .run(identity.joinWithLocalSigner(
                            ClientConfig.read(server.kubeconfig()),
                            server.server().options().keyring().signer(),
                            Instant.now()));
        }
    }

    private KubeadmManifests kubeadmManifests() {
        return new KubeadmManifests(networkFlags::ranges, addonFlags.imageRepository());
    }

    private void rejectOptionIf(boolean invalid, String option, String reason) {
        if (invalid && spec.commandLine().getParseResult().hasMatchedOption(option)) {
            throw new ParameterException(spec.commandLine(), option + " " + reason);
        }
    }
}

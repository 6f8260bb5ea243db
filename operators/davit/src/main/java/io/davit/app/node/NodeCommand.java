package io.davit.app.node;

import io.davit.admin.client.ClientConfig;
import io.davit.admin.client.RawApiClient;
import io.davit.app.cli.CommandException;
import io.davit.app.cli.DurationFlag;
import io.davit.app.cli.KubeconfigOption;
import io.davit.app.cli.Logging;
import io.davit.app.kubeadm.KubeadmManifests;
import io.davit.app.network.ClusterCidrs;
import io.davit.app.network.HostNetwork;
import io.davit.app.network.StoredCidrs;
import io.davit.app.server.ClusterInfo;
import io.davit.cri.NodeSetup;
import io.davit.cri.settings.NodeSettings;
import io.davit.model.name.Ip;
import io.davit.pki.Kubeconfig;
import java.io.Closeable;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code davit node}: joins and resets nodes that run containers. */
@Command(
        name = "node",
        description = "Joins machines to a cluster as nodes that run containers, and resets them.",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "token|join|reset")
public final class NodeCommand implements Runnable {

    private static final String DATA_OPTION_DESCRIPTION =
            "The data directory; the node's certificate and pod files are in node/ (default: .davit).";
    private static final String DEFAULT_DATA_DIRECTORY = ".davit";
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);

    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "missing subcommand: token, join or reset");
    }

    @Command(name = "token", description = "Prints a join command for other machines.", mixinStandardHelpOptions = true)
    void token(
            @Mixin KubeconfigOption kubeconfig,
            @Option(
                            names = "--ttl",
                            paramLabel = "TIME",
                            description = "How long the token is valid (default: 2h).",
                            defaultValue = "2h")
                    String ttl,
            @Option(
                            names = "--kubeadm",
                            description = "Prints a kubeadm join command, for a machine with the Kubernetes kubelet.")
                    boolean kubeadm) {
        Logging.setVerbosity(0);
        Duration valid = DurationFlag.parse(spec, "--ttl", ttl, Duration.ofSeconds(1));
        ClientConfig clientConfig =
                kubeconfig.loadConfigAndPrintCluster(spec.commandLine().getErr());
        if (clientConfig.caCertificates().isEmpty()) {
            throw new CommandException("the kubeconfig has no CA certificate, which nodes need to verify the server");
        }
        if (kubeadm) {
            String endpoint = resolveKubeadmEndpoint(clientConfig);
            JoinToken token =
                    JoinToken.createForKubelets(clientConfig, Instant.now().plus(valid));
            print(
                    spec.commandLine().getOut(),
                    "sudo kubeadm join %s --token %s --discovery-token-ca-cert-hash %s"
                            .formatted(endpoint, token.bootstrapToken(), token.caHash()));
            return;
        }
        print(
                spec.commandLine().getOut(),
                "sudo ./davit node join --server " + clientConfig.server() + " --token "
                        + JoinToken.create(clientConfig, Instant.now().plus(valid))
                                .format());
    }

    @Command(
            name = "join",
            description =
                    "Runs this machine as a node until Ctrl-C; its pods keep running afterwards. Requires root and containerd.",
            footer = {"", "After the first join, --server and --token can be omitted."},
            mixinStandardHelpOptions = true)
    void join(
            @Option(
                            names = "--server",
                            paramLabel = "URL",
                            description = "The API server, such as https://10.1.0.1:6443.")
                    @Nullable
                    String server,
            @Option(
                            names = "--token",
                            paramLabel = "TOKEN",
                            description = "The token from davit node token (default: $DAVIT_NODE_TOKEN).",
                            defaultValue = "${env:DAVIT_NODE_TOKEN}")
                    @Nullable
                    String token,
            @Option(
                            names = "--data",
                            paramLabel = "DIR",
                            description = DATA_OPTION_DESCRIPTION,
                            defaultValue = DEFAULT_DATA_DIRECTORY)
                    Path data,
            @Mixin AgentFlags flags,
            @Option(names = "-v", description = "Logs more to stderr; -vv logs everything.")
                    boolean @Nullable [] verbosity)
            throws InterruptedException, IOException {
        Logging.setVerbosity(verbosity == null ? 0 : verbosity.length);
        if (server != null && token == null) {
            throw new CommandException("--server needs --token: ./davit node token prints both");
        }
        URI url = server == null ? null : parseServerUrl(server);
        JoinToken parsed = token == null ? null : JoinToken.parse(token);
        NodeSettings settings = flags.toSettings(data, "", false);
        try (Closeable _ = NodeSetup.lock(settings.directory(), settings.runtimeSocket())) {
            NodeIdentity identity = new NodeIdentity(settings.directory(), settings.name());
            Kubeconfig nodeKubeconfig = url != null && parsed != null
                    ? joinCluster(identity, parsed.discoverCluster(url))
                    : identity.load(Instant.now())
                            .orElseThrow(() -> new CommandException(
                                    "node " + settings.name() + " has no valid certificate in " + settings.directory()
                                            + ": specify --server and --token, as printed by ./davit node token"));
            new NodeAgent(
                            settings,
                            identity,
                            () -> printReady(spec.commandLine().getOut(), settings),
                            relay -> {})
                    .run(nodeKubeconfig);
        }
    }

    @Command(
            name = "reset",
            description = "Removes this machine's pods, mounts, rules and routes. The agent must be stopped.",
            mixinStandardHelpOptions = true)
    void reset(
            @Option(
                            names = "--data",
                            paramLabel = "DIR",
                            description = DATA_OPTION_DESCRIPTION,
                            defaultValue = DEFAULT_DATA_DIRECTORY)
                    Path data,
            @Mixin RuntimeEndpointOption endpoint,
            @Option(
                            names = "--delete-volumes",
                            description =
                                    "Also deletes the data of provisioned PersistentVolumes, whatever their reclaim policy.")
                    boolean volumes,
            @Option(names = "--force", description = "Also removes pods whose data directory no longer exists.")
                    boolean force) {
        Logging.setVerbosity(0);
        Path directory = AgentFlags.nodeDirectory(data);
        if (!force && !Files.isDirectory(directory)) {
            throw new CommandException("no node has run in " + data + ": specify its data directory with --data");
        }
        int pods = NodeSetup.reset(directory, endpoint.socketPath(), volumes, force);
        print(
                spec.commandLine().getOut(),
                "Removed %d %s and the node's network".formatted(pods, pods == 1 ? "pod" : "pods"));
    }

    /** Runs until it is interrupted. */
    public interface InterruptibleTask {
        void run() throws InterruptedException, IOException;
    }

    /** Starts the task in the background and returns a callback that stops it. */
    public static Runnable startInBackground(InterruptibleTask task, Consumer<RuntimeException> onFailure) {
        AtomicBoolean stopping = new AtomicBoolean();
        Thread thread = Thread.ofPlatform().name("node").start(() -> {
            try {
                task.run();
            } catch (InterruptedException | IOException | RuntimeException e) {
                if (!stopping.get()) {
                    onFailure.accept(new CommandException("the node cannot run: " + CommandException.describe(e), e));
                }
            }
        });
        return () -> {
            stopping.set(true);
            thread.interrupt();
            try {
                var _ = thread.join(STOP_TIMEOUT);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        };
    }

    public static void printReady(PrintWriter out, NodeSettings settings) {
        print(out, "Node " + settings.name() + " is ready at " + settings.address());
    }

    private static String resolveKubeadmEndpoint(ClientConfig adminConfig) {
        try (RawApiClient api = new RawApiClient(adminConfig)) {
            if (api.get(KubeadmManifests.KUBEADM_CONFIG_PATH).code() == 404) {
                throw new CommandException(
                        "kubeadm cannot join this server: start it with --runtime none or containerd");
            }
            URI server = ClusterInfo.parseServerUrl(NodeRbac.requireSuccess(api.get(ClusterInfo.CONFIG_MAP_PATH))
                    .at("/data/kubeconfig")
                    .asString(""));
            Ip address = Ip.lenient(server.getHost());
            if (address != null && address.isLoopback()) {
                throw new CommandException(
                        "nodes cannot reach " + server + ": start the server with --bind-address 0.0.0.0");
            }
            return server.getHost() + ":" + (server.getPort() < 0 ? 443 : server.getPort());
        }
    }

    /** A new node first checks that the cluster's ranges would not cut it off from its own network. */
    private static Kubeconfig joinCluster(NodeIdentity identity, ClientConfig bootstrap) throws InterruptedException {
        if (identity.load(Instant.now()).isEmpty()) {
            try (RawApiClient api = new RawApiClient(bootstrap)) {
                ClusterCidrs.fromKubeadmConfig(
                                api.get(KubeadmManifests.KUBEADM_CONFIG_PATH).body())
                        .ifPresent(ranges -> ranges.checkOverlaps(StoredCidrs.NONE, HostNetwork.discover())
                                .forEach(LoggerFactory.getLogger(NodeCommand.class)::warn));
            }
        }
        return identity.join(bootstrap, Instant.now());
    }

    private static URI parseServerUrl(String server) {
        try {
            URI url = new URI(server.replaceFirst("/$", ""));
            if ("https".equals(url.getScheme())
                    && url.getHost() != null
                    && url.getPort() <= 65_535
                    && url.getRawPath().isEmpty()) {
                return url;
            }
        } catch (URISyntaxException e) {
            // reported below
        }
        throw new CommandException("--server must be a URL such as https://10.1.0.1:6443, not \"" + server + "\"");
    }

    private static void print(PrintWriter out, String line) {
        out.println(line);
        out.flush();
    }
}

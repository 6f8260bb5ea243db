package io.davit.app.explain;

import io.davit.admin.client.ClientConfig;
import io.davit.admin.client.RawApiClient;
import io.davit.app.cli.CommandException;
import io.davit.app.cli.KubeconfigOption;
import io.davit.app.cli.Logging;
import io.davit.app.cli.NamespaceOption;
import io.davit.app.cli.OperatorClient;
import io.davit.app.cli.Yaml;
import io.davit.diagnosis.ResourceDiagnosis;
import io.davit.diagnosis.export.SavedResource;
import io.davit.diagnosis.tree.ClusterReader;
import io.davit.diagnosis.tree.LiveObject;
import io.davit.diagnosis.tree.OperatorPods;
import io.davit.diagnosis.tree.PodConnection;
import io.davit.diagnosis.tree.TreeReader;
import io.davit.model.internal.AtomicFiles;
import io.davit.model.json.Json;
import io.davit.operator.cache.Key;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.Causes;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.operator.runtime.discovery.ServerResource;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.UnmatchedArgumentException;
import tools.jackson.databind.node.ObjectNode;

/** The arguments and the work of {@code davit explain TYPE/NAME}. */
final class ResourceExplainer {

    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(30);

    @Parameters(
            arity = "0..1",
            paramLabel = "TYPE/NAME",
            description = "A resource of any kind, such as postgrescluster/main.")
    private @Nullable String resource;

    @Mixin
    private NamespaceOption namespace = new NamespaceOption();

    @Option(
            names = "--save",
            paramLabel = "FILE",
            description =
                    "Also saves the resource and its objects for TestCluster.load, without the values of Secrets.")
    private @Nullable Path file;

    @Option(
            names = "--include",
            paramLabel = "TYPE/[NAMESPACE/]NAME",
            description = "Another object to save, such as one that the operator reads with a client. Can be repeated.")
    private List<String> included = new ArrayList<>();

    @Option(
            names = "--operator-namespace",
            paramLabel = "NAMESPACE",
            description = "The namespace of the operator's pods (default: search all namespaces).")
    private @Nullable String operatorNamespace;

    @Mixin
    private KubeconfigOption kubeconfig = new KubeconfigOption();

    void run(CommandLine command) {
        if (resource == null) {
            throw new ParameterException(
                    command, "missing TYPE/NAME or subcommand: pod, node, claim, schedule or connection");
        }
        if (!resource.contains("/")) {
            throw new UnmatchedArgumentException(command, List.of(resource));
        }
        if (file == null && !included.isEmpty()) {
            throw new ParameterException(command, "--include needs --save");
        }
        Stream.concat(Stream.of(resource), included.stream())
                .filter(each -> !each.matches("[^/]+(/[^/]+){1,2}"))
                .findFirst()
                .ifPresent(invalid -> {
                    throw new ParameterException(command, "expected TYPE/NAME, not " + invalid);
                });
        Logging.setVerbosity(0);
        ClientConfig config = kubeconfig.clientConfig();
        try (RawApiClient raw = new RawApiClient(config);
                OperatorClient client = new OperatorClient(config)) {
            ResourceTypes types = new ResourceTypes(raw);
            ClusterReader cluster =
                    new ClusterReader(new ApiClient(client.kubernetesClient(), new KubernetesJson(), REQUEST_TIMEOUT));
            Function<String, LiveObject> reader = argument -> read(cluster, types, argument, namespace.resolve(config));
            LiveObject root = reader.apply(resource);
            List<LiveObject> others = included.stream().map(reader).toList();
            OperatorPods operators = new OperatorPods(
                    cluster, PodConnection.portForward(client.kubernetesClient()), operatorNamespace, root.namespace());
            TreeReader.Result tree = TreeReader.read(cluster, operators, root);
            command.getOut().print(ResourceDiagnosis.explain(cluster, tree));
            command.getOut().flush();
            if (file != null) {
                save(SavedResource.read(cluster, tree, others), root, file, command.getOut());
            }
        } catch (KubernetesClientException | IllegalStateException e) {
            throw new CommandException(Causes.describe(e), e);
        }
    }

    private static LiveObject read(
            ClusterReader cluster, ResourceTypes types, String argument, String defaultNamespace) {
        String[] typeAndName = argument.split("/", 2);
        ResourceTypes.Match match = types.resolve(typeAndName[0]);
        ServerResource type = cluster.findType(match.apiVersion(), match.kind()).orElseThrow();
        Key given = Key.parse(typeAndName[1]);
        Key key = new Key(
                type.namespaced() ? Objects.requireNonNullElse(given.namespace(), defaultNamespace) : null,
                given.name());
        try {
            return cluster.get(type, key)
                    .orElseThrow(() -> new CommandException("%s \"%s\" not found%s"
                            .formatted(
                                    type.kind(),
                                    key.name(),
                                    type.namespaced() ? " in namespace " + key.namespace() : "")));
        } catch (KubernetesClientException e) {
            throw new CommandException(
                    "cannot read %s %s: %s".formatted(type.kind(), key, ClusterReader.describe(e)), e);
        }
    }

    private static void save(SavedResource saved, LiveObject resource, Path file, PrintWriter out) {
        String header = Stream.concat(
                        Stream.of(resource + ", saved for TestCluster.load. Do not apply it to a cluster."),
                        saved.notes().stream())
                .map(line -> "# " + line.replaceAll("\\R", " ") + "\n")
                .collect(Collectors.joining());
        FileAttribute<?>[] ownerOnly =
                file.getFileSystem().supportedFileAttributeViews().contains("posix")
                        ? new FileAttribute<?>[] {
                            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))
                        }
                        : new FileAttribute<?>[0];
        try {
            AtomicFiles.replaceSynced(
                    file.toAbsolutePath(), header + Yaml.serialize((ObjectNode) Json.parse(saved.json())), ownerOnly);
        } catch (IOException e) {
            throw new CommandException(
                    "cannot write %s: %s"
                            .formatted(file, e instanceof NoSuchFileException ? "its directory does not exist" : e),
                    e);
        }
        out.printf("%nSaved %d objects to %s.%n", saved.objectCount(), file);
        saved.notes().forEach(note -> out.println("  " + note));
        out.flush();
    }
}

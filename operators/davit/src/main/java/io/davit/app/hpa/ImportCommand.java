package io.davit.app.hpa;

import io.davit.admin.client.ClientConfig;
import io.davit.admin.client.RawApiClient;
import io.davit.admission.manifest.Manifest;
import io.davit.admission.manifest.Manifests;
import io.davit.app.cli.CommandException;
import io.davit.app.cli.KubeconfigOption;
import io.davit.app.cli.Logging;
import io.davit.app.cli.NamespaceOption;
import io.davit.app.cli.Yaml;
import io.davit.hpa.keda.Conversion;
import io.davit.hpa.keda.KedaObjects;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** {@code davit hpa import}: converts KEDA's ScaledObjects to Autoscalers. */
@Command(
        name = "import",
        description =
                "Prints an Autoscaler with recommendOnly for each KEDA ScaledObject (read-only). Exits with 1 if any cannot be converted.",
        footer = {
            "",
            "For example: davit hpa import -n shop > autoscalers.yaml",
            "             helm template shop ./chart | davit hpa import -f -"
        },
        mixinStandardHelpOptions = true)
final class ImportCommand implements Callable<Integer> {

    private static final String KEDA_API_PATH = "/apis/keda.sh/v1alpha1";

    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "NAME", description = "The ScaledObjects to convert (default: all).")
    private List<String> names = new ArrayList<>();

    @Option(
            names = {"-f", "--filename"},
            paramLabel = "FILE",
            description = "A file, a directory or - for standard input, to read instead of the cluster; repeatable.")
    private List<String> files = new ArrayList<>();

    @Option(
            names = {"-A", "--all-namespaces"},
            description = "Read all namespaces of the cluster.")
    private boolean allNamespaces;

    @Option(
            names = "--keda-namespace",
            paramLabel = "NAMESPACE",
            description = "The namespace of the Secrets of ClusterTriggerAuthentications (default: keda).")
    private String kedaNamespace = "keda";

    @Mixin
    private NamespaceOption namespace = new NamespaceOption();

    @Mixin
    private KubeconfigOption kubeconfig = new KubeconfigOption();

    @Override
    public Integer call() throws IOException {
        Logging.setVerbosity(0);
        return files.isEmpty() ? importFromCluster() : importFromFiles();
    }

    private int importFromFiles() throws IOException {
        String argument = spec.commandLine().getParseResult().matchedOptionValue("--namespace", "");
        List<ObjectNode> objects = new ArrayList<>();
        for (String file : files) {
            for (Manifest manifest : file.equals("-")
                    ? Manifests.read("standard input", System.in.readAllBytes())
                    : Manifests.read(Path.of(file))) {
                if (!argument.isEmpty()
                        && metadataField(manifest.object(), "namespace").isEmpty()) {
                    manifest.object().withObjectProperty("metadata").put("namespace", argument);
                }
                objects.add(manifest.object());
            }
        }
        return convert(
                objects,
                (kind, inNamespace, name) -> objects.stream()
                        .filter(object -> kindOf(object).equals(kind)
                                && metadataField(object, "name").equals(name))
                        .filter(object -> kind.startsWith("Cluster")
                                || metadataField(object, "namespace").equals(inNamespace))
                        .findFirst()
                        .map(ImportCommand::asMap));
    }

    private int importFromCluster() {
        ClientConfig config = kubeconfig.clientConfig();
        String scope = allNamespaces ? "" : namespace.resolve(config);
        try (RawApiClient client = new RawApiClient(config)) {
            RawApiClient.ApiResponse scaledObjects = client.get(collectionPath("ScaledObject", scope));
            if (!scaledObjects.isOk()) {
                throw new CommandException(
                        scaledObjects.code() == 404
                                ? "KEDA is not installed in this cluster: specify manifests with -f"
                                : scaledObjects.message());
            }
            List<ObjectNode> objects = Stream.of(scaledObjects, client.get(collectionPath("ScaledJob", scope)))
                    .flatMap(list -> list.body().path("items").valueStream())
                    .map(ObjectNode.class::cast)
                    .toList();
            return convert(
                    objects,
                    (kind, inNamespace, name) -> Optional.of(name)
                            .filter(valid -> valid.matches("[a-z0-9][-a-z0-9.]*"))
                            .map(valid -> client.get(collectionPath(kind, inNamespace) + "/" + valid))
                            .filter(RawApiClient.ApiResponse::isOk)
                            .map(response -> asMap(response.body())));
        }
    }

    private static String collectionPath(String kind, String namespace) {
        String api = switch (kind) {
            case "Secret", "ConfigMap" -> "/api/v1";
            case "Deployment", "StatefulSet" -> "/apis/apps/v1";
            default -> KEDA_API_PATH;
        };
        return api + (namespace.isEmpty() ? "" : "/namespaces/" + namespace) + "/" + kind.toLowerCase(Locale.ROOT)
                + "s";
    }

    private int convert(List<ObjectNode> objects, KedaObjects referenced) {
        List<ObjectNode> selected = selectScaledObjects(objects);
        PrintWriter out = spec.commandLine().getOut();
        Set<String> commands = new LinkedHashSet<>();
        Set<String> endpoints = new TreeSet<>();
        int converted = 0;
        for (ObjectNode object : selected) {
            Conversion conversion = Conversion.of(asMap(object), referenced, kedaNamespace);
            printSection(Manifest.titleOf(object) + " is not converted:", conversion.errors());
            printSection(Manifest.titleOf(object) + " is converted, with differences:", conversion.warnings());
            commands.addAll(conversion.commands());
            endpoints.addAll(conversion.endpoints());
            if (conversion.autoscaler() != null) {
                out.print("---\n" + Yaml.serialize(JsonMapper.shared().valueToTree(conversion.autoscaler())));
                out.flush();
                converted++;
            }
        }
        printSection("Prepare the Secrets:", commands);
        printSection(
                "Add these to the operator's davit.hpa.allowed-endpoints, with all brokers of a Kafka cluster:",
                endpoints);
        spec.commandLine()
                .getErr()
                .printf("Converted %d of %d.%n", converted, selected.size())
                .flush();
        return converted == selected.size() ? 0 : 1;
    }

    private List<ObjectNode> selectScaledObjects(List<ObjectNode> objects) {
        List<ObjectNode> selected = objects.stream()
                .filter(object -> Set.of("ScaledObject", "ScaledJob").contains(kindOf(object)))
                .filter(object -> names.isEmpty() || names.contains(metadataField(object, "name")))
                .toList();
        for (String name : names) {
            if (selected.stream()
                    .noneMatch(object -> metadataField(object, "name").equals(name))) {
                throw new CommandException(
                        "ScaledObject \"%s\" not found: specify manifests with -f, or a namespace with -n"
                                .formatted(name));
            }
        }
        if (selected.isEmpty()) {
            throw new CommandException("no ScaledObjects found"
                    + (files.isEmpty() && !allNamespaces ? ": specify another namespace with -n, or all with -A" : ""));
        }
        return selected;
    }

    private void printSection(String heading, Collection<String> lines) {
        if (!lines.isEmpty()) {
            PrintWriter err = spec.commandLine().getErr();
            err.println(heading);
            lines.forEach(line -> err.println("  " + line.replaceAll("\\p{Cntrl}", " ")));
        }
    }

    private static String kindOf(ObjectNode object) {
        return Manifest.kindOf(object).kind();
    }

    private static String metadataField(ObjectNode object, String field) {
        return object.path("metadata").path(field).asString("");
    }

    private static Map<?, ?> asMap(ObjectNode object) {
        return JsonMapper.shared().convertValue(object, Map.class);
    }
}

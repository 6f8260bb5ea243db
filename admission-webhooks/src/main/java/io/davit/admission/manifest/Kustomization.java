package io.davit.admission.manifest;

import io.davit.kinds.codec.YamlBody;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.zeroturnaround.exec.InvalidExitValueException;
import org.zeroturnaround.exec.ProcessExecutor;
import tools.jackson.databind.JsonNode;

/**
 * A kustomization with the local files that it uses, directly or through its bases and components. Kustomize itself
 * builds it.
 *
 * @see <a href="https://kubectl.docs.kubernetes.io/references/kustomize/kustomization/">The Kustomization file</a>
 */
final class Kustomization {

    private static final List<String> FILE_NAMES = List.of("kustomization.yaml", "kustomization.yml", "Kustomization");
    private static final List<String> RESOURCE_FIELDS = List.of("resources", "bases", "components");
    private static final List<String> METADATA_FIELDS = List.of("apiVersion", "kind", "metadata");

    /** The fields that list file names or inline documents. */
    private static final List<String> FILE_REFERENCE_FIELDS =
            List.of("patchesStrategicMerge", "transformers", "generators", "validators", "configurations", "crds");

    private static final Pattern REMOTE_REFERENCE = Pattern.compile("://|^git(@|::)|^[\\w-]+(\\.[\\w-]+)+[/:].");
    private static final Duration BUILD_TIMEOUT = Duration.ofMinutes(2);

    private final Path file;
    private final Map<Path, Path> resources = new LinkedHashMap<>();
    private final Set<Path> inputFiles = new HashSet<>();
    private final Set<Path> includedKustomizations = new HashSet<>();
    private final List<String> problems = new ArrayList<>();
    private final List<String> remoteReferences = new ArrayList<>();
    private boolean transformsResources;
    private boolean isComponent;

    /** Signals that the objects of a kustomization are unknown. */
    static final class BuildException extends Exception {

        private static final long serialVersionUID = 1L;

        BuildException(String message) {
            super(message);
        }
    }

    private Kustomization(Path file) {
        this.file = file;
    }

    static boolean isKustomizationFile(Path file) {
        return FILE_NAMES.stream().anyMatch(file::endsWith);
    }

    /** Returns empty if the file is not for Kustomize, such as a Kustomization of Flux. */
    static Optional<Kustomization> read(Path file) {
        return parse(file).map(root -> {
            Kustomization kustomization = new Kustomization(file);
            kustomization.isComponent = root.path("kind").asString("").equals("Component");
            kustomization.collectReferences(file, root, false);
            return kustomization;
        });
    }

    private static Optional<JsonNode> parse(Path file) {
        try {
            return Optional.of(YamlBody.read(Files.readAllBytes(file)).root())
                    .filter(root -> root.isObject()
                            && (!root.has("apiVersion")
                                    || root.path("apiVersion").asString("").startsWith("kustomize.config.k8s.io/")));
        } catch (IOException | YamlBody.InvalidYamlException e) {
            // It is then read, and reported, like any other file.
            return Optional.empty();
        }
    }

    /** @param input whether the resources configure a plugin instead of being objects */
    private void collectReferences(Path from, JsonNode root, boolean input) {
        root.forEachEntry((field, value) -> {
            if (RESOURCE_FIELDS.contains(field)) {
                value.forEach(each -> followReference(from, each.asString(""), input));
            } else if (!METADATA_FIELDS.contains(field) && !(value.isContainer() && value.isEmpty())) {
                transformsResources = true;
                referencedFileNames(field, value).forEach(each -> followReference(from, each, true));
            }
        });
    }

    private static Stream<String> referencedFileNames(String field, JsonNode value) {
        Stream<JsonNode> names = switch (field) {
            case "patches", "patchesJson6902", "replacements" ->
                value.valueStream().map(each -> each.isString() ? each : each.path("path"));
            case "configMapGenerator", "secretGenerator" ->
                value.valueStream()
                        .flatMap(each -> Stream.concat(
                                each.path("files").valueStream(),
                                each.path("envs").valueStream()));
            case "helmCharts" -> value.valueStream().map(each -> each.path("valuesFile"));
            case "openapi" -> Stream.of(value.path("path"));
            default -> FILE_REFERENCE_FIELDS.contains(field) ? value.valueStream() : Stream.empty();
        };
        return names.map(each -> each.asString(""))
                .filter(each -> !each.isEmpty() && !each.contains("\n") && !each.startsWith("{"))
                // a generator's file may be given as key=path
                .map(each -> field.endsWith("Generator") ? each.substring(each.indexOf('=') + 1) : each);
    }

    private void followReference(Path from, String name, boolean input) {
        Path target = from.resolveSibling(name.replace('\0', '?'));
        if (!Files.exists(target)) {
            if (REMOTE_REFERENCE.matcher(name).find()) {
                remoteReferences.add(name);
            } else if (input) {
                // Files with credentials are often kept out of a repository.
                transformsResources = true;
            } else {
                problems.add("refers to " + target.normalize() + ", which does not exist");
            }
        } else if (Files.isDirectory(target)) {
            include(target, input);
        } else if (input) {
            inputFiles.add(toRealPath(target));
        } else {
            resources.put(toRealPath(target), normalize(target));
        }
    }

    private void include(Path directory, boolean input) {
        Path nested = FILE_NAMES.stream()
                .map(directory::resolve)
                .filter(Files::exists)
                .findFirst()
                .orElseGet(() -> directory.resolve(FILE_NAMES.getFirst()));
        Optional<JsonNode> root = parse(nested);
        if (root.isEmpty()) {
            problems.add("refers to " + directory.normalize() + ", which has no valid kustomization");
        } else if (toRealPath(nested).equals(realPath())) {
            problems.add("includes itself");
        } else if (includedKustomizations.add(toRealPath(nested))) {
            collectReferences(nested, root.get(), input);
        }
    }

    /** Removes {@code ..} from a path, unless a symbolic link makes that wrong. */
    private static Path normalize(Path path) {
        return toRealPath(path.normalize()).equals(toRealPath(path)) ? path.normalize() : toRealPath(path);
    }

    /** Returns the identity of a file. A pipe has no real path. */
    static Path toRealPath(Path path) {
        try {
            return path.toRealPath();
        } catch (IOException e) {
            return path.toAbsolutePath();
        }
    }

    Path file() {
        return file;
    }

    Path realPath() {
        return toRealPath(file);
    }

    Path directory() {
        return file.getParent() == null ? Path.of(".") : file.getParent();
    }

    /** Returns the files of objects, by real path. */
    Map<Path, Path> resources() {
        return resources;
    }

    /** Returns the real paths of patches, generator sources and plugin configurations. */
    Set<Path> inputFiles() {
        return inputFiles;
    }

    /** Returns the real paths of the kustomizations that this one includes. */
    Set<Path> includedKustomizations() {
        return includedKustomizations;
    }

    /** Returns the reasons why Kustomize would reject it. */
    List<String> problems() {
        return problems;
    }

    /** Returns false if a build would yield exactly the objects in {@link #resources}. */
    boolean transformsResources() {
        return transformsResources || !remoteReferences.isEmpty();
    }

    /** Returns the output of {@code kustomize build}, or else of {@code kubectl kustomize}. Plugins are disabled. */
    byte[] build() throws BuildException {
        if (isComponent) {
            throw new BuildException("no kustomization among the files uses this component");
        }
        if (!remoteReferences.isEmpty()) {
            throw new BuildException(
                    remoteReferences.getFirst() + " is remote; use the output of kubectl kustomize instead");
        }
        String directory = directory().toAbsolutePath().toString();
        for (List<String> command :
                List.of(List.of("kustomize", "build", directory), List.of("kubectl", "kustomize", directory))) {
            try {
                return run(command);
            } catch (IOException e) {
                // It is not installed.
            }
        }
        throw new BuildException("neither kustomize nor kubectl is on the PATH");
    }

    private static byte[] run(List<String> command) throws BuildException, IOException {
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        try {
            return new ProcessExecutor(command)
                    .readOutput(true)
                    .redirectError(errors)
                    .exitValueNormal()
                    .timeout(BUILD_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                    .stopper(Process::destroyForcibly)
                    .execute()
                    .output();
        } catch (InvalidExitValueException e) {
            throw new BuildException(String.join(
                    " ",
                    errors.toString(StandardCharsets.UTF_8)
                            .lines()
                            .filter(line -> !line.startsWith("# Warning"))
                            .toList()));
        } catch (TimeoutException e) {
            throw new BuildException("Kustomize did not finish in " + BUILD_TIMEOUT.toSeconds() + " seconds");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new BuildException("interrupted");
        }
    }
}

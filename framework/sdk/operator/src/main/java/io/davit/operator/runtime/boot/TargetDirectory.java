package io.davit.operator.runtime.boot;

import io.davit.model.internal.TextDecoder;
import io.davit.operator.runtime.boot.TargetProperties.Cluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the files {@code NAME.PROPERTY}, which take precedence over the properties of the target {@code NAME}. A target that
 * is not in the properties exists while it has a kubeconfig.
 *
 * @param defaults the targets in the properties
 * @param namespacePrefix that of the other targets, unless a file sets it
 */
record TargetDirectory(Path path, Map<String, Cluster> defaults, String namespacePrefix) {

    private static final String KUBECONFIG = ".kubeconfig";
    private static final String NAMESPACES = ".namespaces";
    private static final String NAMESPACE_PREFIX = ".namespace-prefix";
    private static final String CONTEXT = ".context";

    /** The link that the kubelet switches in order to replace all files of a volume at once. */
    private static final String VOLUME_DATA = "..data";

    /** @param ignoredFiles those that belong to no target */
    record Contents(Map<String, TargetDefinition> targets, Set<String> ignoredFiles) {}

    /** Reads one version of a volume, so that a kubeconfig is never seen without the list that was added with it. */
    Contents read() throws IOException {
        while (true) {
            Path version = currentVersion();
            try {
                Contents contents = read(version);
                if (version.equals(currentVersion())) {
                    return contents;
                }
            } catch (NoSuchFileException e) {
                if (version.equals(currentVersion())) {
                    throw e;
                }
            }
        }
    }

    private Path currentVersion() throws IOException {
        Path link = path.resolve(VOLUME_DATA);
        return Files.isSymbolicLink(link) ? path.resolve(Files.readSymbolicLink(link)) : path;
    }

    private Contents read(Path version) throws IOException {
        Map<String, TargetDefinition> targets = new TreeMap<>();
        defaults.forEach((name, cluster) -> targets.put(name, new TargetDefinition.Valid(cluster)));
        Set<String> ignored = new TreeSet<>();
        listByTarget(version).forEach((name, files) -> {
            if (defaults.containsKey(name) || files.stream().anyMatch(file -> file.endsWith(KUBECONFIG))) {
                targets.put(name, define(name, files, version));
            } else {
                ignored.addAll(files);
            }
        });
        return new Contents(targets, ignored);
    }

    /** Skips hidden files, and the backups of editors. */
    private static Map<String, List<String>> listByTarget(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(file -> !file.startsWith(".") && !file.endsWith("~"))
                    .sorted()
                    .collect(Collectors.groupingBy(file -> file.split("\\.", 2)[0]));
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** A misnamed or empty file is an error, because the target would otherwise have other namespaces than intended. */
    private TargetDefinition define(String name, List<String> files, Path version) {
        Cluster base = defaults.getOrDefault(name, new Cluster(null, null, false, Set.of(), namespacePrefix));
        Path kubeconfig = base.kubeconfig();
        String context = base.context();
        Set<String> namespaces = base.namespaces();
        String prefix = base.namespacePrefix();
        for (String file : files) {
            try {
                if (!file.endsWith(KUBECONFIG)
                        && TextDecoder.read(version.resolve(file)).isBlank()) {
                    return invalid(file, "is empty");
                }
                switch (file.substring(name.length())) {
                    case KUBECONFIG -> kubeconfig = path.resolve(file);
                    case CONTEXT ->
                        context = TextDecoder.read(version.resolve(file)).strip();
                    case NAMESPACE_PREFIX ->
                        prefix = TextDecoder.read(version.resolve(file)).strip();
                    case NAMESPACES -> {
                        namespaces = parseList(TextDecoder.read(version.resolve(file)));
                        if (namespaces.isEmpty()) {
                            return invalid(file, "lists no namespace");
                        }
                    }
                    default -> {
                        return invalid(
                                file,
                                "must be named after the target, with the suffix %s, %s, %s or %s"
                                        .formatted(KUBECONFIG, NAMESPACES, NAMESPACE_PREFIX, CONTEXT));
                    }
                }
            } catch (IOException e) {
                return invalid(file, "cannot be read as UTF-8 text");
            }
        }
        Cluster cluster = new Cluster(kubeconfig, context, base.inCluster(), namespaces, prefix);
        return cluster.findError(name)
                .<TargetDefinition>map(
                        error -> new TargetDefinition.Invalid("its definition in %s %s".formatted(path, error)))
                .orElse(new TargetDefinition.Valid(cluster));
    }

    /** Commas and white space separate the entries, and {@code #} starts a comment. */
    private static Set<String> parseList(String text) {
        return Arrays.stream(text.replaceAll("#.*", "").split("[,\\s]+"))
                .filter(entry -> !entry.isEmpty())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private TargetDefinition invalid(String file, String problem) {
        return new TargetDefinition.Invalid("the file %s %s".formatted(path.resolve(file), problem));
    }
}

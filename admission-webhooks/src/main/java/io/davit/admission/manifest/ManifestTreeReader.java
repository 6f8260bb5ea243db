package io.davit.admission.manifest;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the documents of files and directory trees. Symbolic links are followed, each file is read once, and a
 * kustomization is replaced by the objects that it builds.
 */
public final class ManifestTreeReader {

    private final Predicate<Path> excluded;
    private final boolean strict;
    private final Documents documents = new Documents();
    private final Set<Path> visitedDirectories = new HashSet<>();
    private final Set<Path> explicitPaths = new HashSet<>();

    /** The files as they are named in reports, by real path. */
    private final Map<Path, Path> filesByRealPath = new LinkedHashMap<>();

    /** @param strict whether a kustomization that cannot be built is invalid */
    private ManifestTreeReader(Predicate<Path> excluded, boolean strict) {
        this.excluded = excluded;
        this.strict = strict;
    }

    /**
     * Reads files and directories. The resources of a kustomization that cannot be built are read as they are written.
     *
     * @throws UnreadableManifestException if one of the places does not exist
     */
    public static Documents read(List<Path> paths, Predicate<Path> excluded) {
        return new ManifestTreeReader(excluded, false).read(paths);
    }

    static Documents readStrictly(Path path) {
        return new ManifestTreeReader(any -> false, true).read(List.of(path));
    }

    private Documents read(List<Path> paths) {
        for (Path path : paths) {
            if (!Files.exists(path)) {
                throw new UnreadableManifestException(path.toString(), "does not exist");
            }
            explicitPaths.add(path);
            visit(path);
        }
        List<Kustomization> kustomizations = filesByRealPath.values().stream()
                .filter(Kustomization::isKustomizationFile)
                .flatMap(file -> Kustomization.read(file).stream())
                .toList();
        Set<Path> included = kustomizations.stream()
                .flatMap(each -> each.includedKustomizations().stream())
                .collect(Collectors.toSet());
        Set<Path> consumedFiles = new HashSet<>();
        Map<Path, String> skipReasonsByFile = new LinkedHashMap<>();
        for (Kustomization each : kustomizations) {
            // A base is checked as its overlays change it, unless it is named too.
            if (!included.contains(each.realPath()) || isExplicitlyListed(each)) {
                buildKustomization(each, consumedFiles, skipReasonsByFile);
            }
        }
        filesByRealPath.forEach((real, file) -> {
            if (consumedFiles.contains(real)) {
                return;
            }
            String reason = skipReasonsByFile.get(real);
            if (reason == null) {
                documents.addAll(parse(file));
            } else {
                skip(file, reason, false);
            }
        });
        return documents;
    }

    private boolean isExplicitlyListed(Kustomization kustomization) {
        return explicitPaths.contains(kustomization.file()) || explicitPaths.contains(kustomization.directory());
    }

    private void visit(Path path) {
        if (excluded.test(path)) {
            return;
        }
        try {
            if (Files.isDirectory(path)) {
                visitDirectory(path);
            } else if (explicitPaths.contains(path)) {
                filesByRealPath.putIfAbsent(Kustomization.toRealPath(path), path);
            } else if (!Files.exists(path)) {
                skip(path, "is a broken symbolic link", Manifests.isManifestFile(path));
            } else if (isChartValues(path)) {
                skip(path, "contains the values of a Helm chart", false);
            } else if (Files.isRegularFile(path) && Manifests.isManifestFile(path)) {
                filesByRealPath.putIfAbsent(path.toRealPath(), path);
            }
        } catch (IOException e) {
            skip(path, "cannot be read: " + e, true);
        }
    }

    /** Values may have any fields, including those of an object. */
    private static boolean isChartValues(Path file) {
        return file.getFileName().toString().startsWith("values")
                && Manifests.isManifestFile(file)
                && Files.exists(file.resolveSibling("Chart.yaml"));
    }

    private void visitDirectory(Path directory) throws IOException {
        if (directory.endsWith(".git") || !visitedDirectories.add(directory.toRealPath())) {
            return;
        }
        if (directory.endsWith("templates") && Files.exists(directory.resolveSibling("Chart.yaml"))) {
            skip(directory, "contains Helm templates; pipe the output of helm template into the check", false);
            return;
        }
        try (Stream<Path> entries = Files.list(directory)) {
            entries.sorted().toList().forEach(this::visit);
        }
    }

    /**
     * @param consumedFiles receives the files that need not be read any more
     * @param skipReasonsByFile receives the patches and other inputs of a kustomization that was not built
     */
    private void buildKustomization(
            Kustomization kustomization, Set<Path> consumedFiles, Map<Path, String> skipReasonsByFile) {
        consumedFiles.add(kustomization.realPath());
        consumedFiles.addAll(kustomization.includedKustomizations());
        if (!kustomization.problems().isEmpty()) {
            skip(kustomization.file(), kustomization.problems().getFirst(), true);
        } else if (kustomization.transformsResources()) {
            try {
                addBuildOutput(
                        kustomization, Documents.parse(kustomization.file().toString(), kustomization.build()));
                consumedFiles.addAll(kustomization.resources().keySet());
                consumedFiles.addAll(kustomization.inputFiles());
                return;
            } catch (Kustomization.BuildException e) {
                skip(kustomization.file(), "cannot be built: " + e.getMessage(), strict);
            }
        }
        kustomization.resources().forEach((real, file) -> {
            if (!excluded.test(file)) {
                filesByRealPath.putIfAbsent(real, file);
            }
        });
        kustomization
                .inputFiles()
                .forEach(each ->
                        skipReasonsByFile.put(each, "is an input of " + kustomization.file() + ", not an object"));
    }

    /** An object that the build leaves unchanged keeps the position of its source. */
    private void addBuildOutput(Kustomization kustomization, Documents output) {
        List<Manifest> sources = new ArrayList<>();
        kustomization
                .resources()
                .forEach((real, file) -> sources.addAll(
                        parse(filesByRealPath.getOrDefault(real, file)).manifests()));
        for (Manifest each : output.manifests()) {
            documents.add(sources.stream()
                    .filter(source -> source.object().equals(each.object()))
                    .findFirst()
                    .orElseGet(() -> new Manifest(each.file(), 1, each.object())));
        }
        output.skipped().forEach(documents::skip);
    }

    private Documents parse(Path file) {
        try {
            byte[] content = Files.readAllBytes(file);
            return explicitPaths.contains(file)
                    ? Documents.parse(file.toString(), content)
                    : Documents.parseDiscovered(file.toString(), content);
        } catch (IOException e) {
            Documents none = new Documents();
            none.skip(new SkippedDocument(file.toString(), 1, "cannot be read: " + e, true));
            return none;
        }
    }

    private void skip(Path file, String reason, boolean invalid) {
        documents.skip(new SkippedDocument(file.toString(), 1, reason, invalid));
    }
}

package io.davit.cri;

import io.davit.cri.linux.HostInfo;
import io.davit.cri.linux.NodeException;
import io.davit.cri.linux.ProcessRunner;
import io.davit.model.image.ImageReference;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPInputStream;

/** Imports images from archive files with containerd's {@code ctr}, because CRI has no such call. */
public final class ImageArchive {

    /** The repository name that ctr gives an image whose archive has only a tag. */
    private static final String PLACEHOLDER_REPOSITORY = "unnamed.invalid/image";

    private final Path runtimeSocket;

    public ImageArchive(Path runtimeSocket) {
        this.runtimeSocket = runtimeSocket;
    }

    /**
     * Imports the images of an archive.
     *
     * @param file a {@code docker save} or OCI layout tar file, optionally gzipped, or an OCI layout directory
     * @param name an additional name for the image; empty for none
     * @return the image names that pods can use
     */
    public List<String> load(Path file, String name) {
        if (!Files.exists(file)) {
            throw new NodeException(file + " does not exist");
        }
        if (!HostInfo.isLinux() || !HostInfo.isRoot()) {
            throw new NodeException("loading images needs root on Linux (use sudo)");
        }
        NodeSetup.findRuntimeProblem(runtimeSocket).ifPresent(problem -> {
            throw new NodeException("loading images needs " + problem);
        });
        List<String> imported = importFrom(file);
        List<String> unnamed = imported.stream()
                .filter(each -> each.startsWith(PLACEHOLDER_REPOSITORY))
                .toList();
        try {
            return tagImages(
                    file,
                    imported.stream()
                            .filter(each -> !each.startsWith(PLACEHOLDER_REPOSITORY))
                            .toList(),
                    unnamed,
                    name);
        } finally {
            unnamed.forEach(each -> runCtr(InputStream.nullInputStream(), "remove", each));
        }
    }

    private List<String> importFrom(Path file) {
        try (InputStream in = openTarStream(file)) {
            return runCtr(
                            in,
                            "import",
                            "--base-name",
                            PLACEHOLDER_REPOSITORY,
                            "--digests",
                            "--skip-digest-for-named",
                            "-")
                    .lines()
                    .map(line -> line.strip().split("\\s+"))
                    .filter(words -> words.length > 1 && (words[0].equals("unpacking") || words[1].equals("saved")))
                    .map(words -> words[0].equals("unpacking") ? words[1] : words[0])
                    .distinct()
                    .toList();
        } catch (IOException e) {
            throw NodeException.of("cannot read " + file, e);
        } catch (NodeException e) {
            throw new NodeException(
                    file + " was not loaded as an OCI layout or a docker archive: " + e.getMessage(), e);
        }
    }

    /** Tags the images with fully qualified names, which the runtime requires. */
    private List<String> tagImages(Path file, List<String> existingNames, List<String> unnamed, String name) {
        Map<String, String> sources = new LinkedHashMap<>();
        existingNames.forEach(each -> sources.put(ImageReference.of(each).toString(), each));
        if (!name.isEmpty()) {
            if (existingNames.size() + unnamed.size() != 1) {
                throw new NodeException("--name needs a file with one image, and " + file + " has "
                        + (existingNames.size() + unnamed.size()));
            }
            sources.put(
                    ImageReference.of(name).toString(),
                    existingNames.isEmpty() ? unnamed.getFirst() : existingNames.getFirst());
        }
        if (sources.isEmpty()) {
            throw new NodeException(file + " has no image with a name: give it one with --name");
        }
        sources.forEach((qualified, source) -> {
            if (!qualified.equals(source)) {
                runCtr(InputStream.nullInputStream(), "tag", "--force", source, qualified);
            }
        });
        return List.copyOf(sources.keySet());
    }

    private static InputStream openTarStream(Path file) throws IOException {
        if (Files.isDirectory(file)) {
            return ProcessRunner.startAndStreamOutput(
                    "tar", "-C", file.toAbsolutePath().toString(), "-cf", "-", ".");
        }
        InputStream in = new BufferedInputStream(Files.newInputStream(file));
        in.mark(2);
        boolean gzipped = (in.read() | in.read() << 8) == GZIPInputStream.GZIP_MAGIC;
        in.reset();
        return gzipped ? new GZIPInputStream(in) : in;
    }

    private String runCtr(InputStream input, String... arguments) {
        List<String> command = new ArrayList<>(
                List.of("ctr", "--address", runtimeSocket.toString(), "--namespace", "k8s.io", "images"));
        command.addAll(List.of(arguments));
        return ProcessRunner.run(input, command);
    }
}

package io.davit.cri;

import io.davit.cri.api.ContainerdImage;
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
import java.util.UUID;
import java.util.function.Supplier;
import java.util.zip.GZIPInputStream;

/** Imports images from archive files with containerd's {@code ctr}, because CRI has no such call. */
public final class ImageArchive {

    /** The registry in the temporary names of imported images. */
    static final String PLACEHOLDER_REGISTRY = "unnamed.invalid/";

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
        String repository = PLACEHOLDER_REGISTRY + UUID.randomUUID();
        List<ContainerdImage> before = ContainerdImage.list(runtimeSocket);
        Supplier<ImportedImages> imported =
                () -> ImportedImages.between(before, ContainerdImage.list(runtimeSocket), repository);
        try {
            importFrom(file, repository);
            return tagImages(file, imported.get(), name);
        } finally {
            imported.get().placeholders().forEach(each -> runCtr(InputStream.nullInputStream(), "remove", each));
        }
    }

    private void importFrom(Path file, String repository) {
        List<String> arguments = new ArrayList<>(List.of("import", "--base-name", repository, "--digests"));
        // containerd 2 defaults to its transfer service, which drops the archive's names if there is a base name.
        if (runCtr(InputStream.nullInputStream(), "import", "--help").contains("--local")) {
            arguments.add("--local");
        }
        arguments.add("-");
        try (InputStream in = openTarStream(file)) {
            runCtr(in, arguments.toArray(String[]::new));
        } catch (IOException e) {
            throw NodeException.of("cannot read " + file, e);
        } catch (NodeException e) {
            throw new NodeException(
                    file + " was not loaded as an OCI layout or a docker archive: " + e.getMessage(), e);
        }
    }

    /** Tags the images with fully qualified names, which the runtime requires. */
    private List<String> tagImages(Path file, ImportedImages imported, String name) {
        Map<String, String> sources = new LinkedHashMap<>();
        imported.names().forEach(each -> sources.put(ImageReference.of(each).toString(), each));
        if (!name.isEmpty()) {
            if (imported.imageCount() != 1) {
                throw new NodeException(
                        "--name needs a file with one image, and " + file + " has " + imported.imageCount());
            }
            sources.put(
                    ImageReference.of(name).toString(), imported.placeholders().getFirst());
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
        List<String> command = new ArrayList<>(List.of(
                "ctr", "--address", runtimeSocket.toString(), "--namespace", ContainerdImage.NAMESPACE, "images"));
        command.addAll(List.of(arguments));
        return ProcessRunner.run(input, command);
    }
}

package io.davit.image;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.cloud.tools.jib.hash.Digests;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;

/** Writes archives as {@code docker save} does. */
final class TestImages {

    private TestImages() {}

    /** Each line of a layer is {@code NAME = CONTENT}, {@code NAME -> SYMLINK_TARGET} or {@code NAME => HARD_LINK_TARGET}. */
    static String writeArchive(Path file, Architecture architecture, String... layers) throws IOException {
        List<String> names = new ArrayList<>();
        List<String> digests = new ArrayList<>();
        try (TarArchiveOutputStream archive = new TarArchiveOutputStream(Files.newOutputStream(file))) {
            for (String layer : layers) {
                byte[] content = createLayerTar(layer);
                names.add(names.size() + ".tar");
                digests.add(Digests.computeDigest(out -> out.write(content))
                        .getDigest()
                        .toString());
                addEntry(archive, new TarArchiveEntry(names.getLast()), content);
            }
            ObjectMapper json = new ObjectMapper();
            addEntry(
                    archive,
                    new TarArchiveEntry("config.json"),
                    json.writeValueAsBytes(Map.of(
                            "os", "linux",
                            "architecture", architecture.toString(),
                            "config", Map.of("Env", List.of("PATH=/missing:/bin")),
                            "rootfs", Map.of("diff_ids", digests))));
            addEntry(
                    archive,
                    new TarArchiveEntry("manifest.json"),
                    json.writeValueAsBytes(List.of(Map.of("Config", "config.json", "Layers", names))));
        }
        return "tar://" + file;
    }

    private static byte[] createLayerTar(String lines) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (TarArchiveOutputStream layer = new TarArchiveOutputStream(bytes)) {
            for (String line : lines.lines().toList()) {
                String[] words = line.split(" ", 3);
                if (words[1].equals("=")) {
                    addEntry(layer, new TarArchiveEntry(words[0]), words[2].getBytes(StandardCharsets.UTF_8));
                } else {
                    TarArchiveEntry link = new TarArchiveEntry(
                            words[0], words[1].equals("->") ? TarConstants.LF_SYMLINK : TarConstants.LF_LINK);
                    link.setLinkName(words[2]);
                    addEntry(layer, link, new byte[0]);
                }
            }
        }
        return bytes.toByteArray();
    }

    private static void addEntry(TarArchiveOutputStream archive, TarArchiveEntry entry, byte[] content)
            throws IOException {
        entry.setSize(content.length);
        archive.putArchiveEntry(entry);
        archive.write(content);
        archive.closeArchiveEntry();
    }
}

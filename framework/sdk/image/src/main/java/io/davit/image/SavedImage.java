package io.davit.image;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.cloud.tools.jib.api.Jib;
import com.google.cloud.tools.jib.api.JibContainerBuilder;
import com.google.cloud.tools.jib.api.TarImage;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.StreamSupport;
import org.apache.commons.compress.archivers.tar.TarFile;

/**
 * A single-platform image that Jib has saved in the format of {@code docker save}.
 *
 * @param platform such as {@code linux/amd64}
 * @param environment variables as {@code NAME=VALUE}
 * @param configurationEntryName the name of the image configuration in the archive
 * @param layerEntryNames the names of the gzipped layers in the archive, lowest first
 */
public record SavedImage(
        Path file,
        String platform,
        List<String> environment,
        String configurationEntryName,
        List<String> layerEntryNames) {

    private static final ObjectMapper MAPPER = new ObjectMapper();

    static SavedImage read(Path file) throws IOException {
        try (TarFile archive = new TarFile(file)) {
            JsonNode manifest =
                    MAPPER.readTree(openEntry(archive, "manifest.json")).path(0);
            String name = manifest.path("Config").asText();
            JsonNode configuration = MAPPER.readTree(openEntry(archive, name));
            return new SavedImage(
                    file,
                    configuration.path("os").asText() + "/"
                            + configuration.path("architecture").asText(),
                    toStrings(configuration.at("/config/Env")),
                    name,
                    toStrings(manifest.path("Layers")));
        }
    }

    /** Starts an image with this one as its base. */
    public JibContainerBuilder toBuilder() {
        return Jib.from(TarImage.at(file));
    }

    static InputStream openEntry(TarFile archive, String name) throws IOException {
        return archive.getInputStream(archive.getEntries().stream()
                .filter(entry -> entry.getName().equals(name))
                .findFirst()
                .orElseThrow(() -> new NoSuchFileException(name)));
    }

    private static List<String> toStrings(JsonNode array) {
        return StreamSupport.stream(array.spliterator(), false)
                .map(JsonNode::asText)
                .toList();
    }
}

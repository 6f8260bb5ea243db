package io.davit.operator.runtime.boot;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.davit.operator.runtime.api.Digest;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HexFormat;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.CheckedOutputStream;
import org.slf4j.LoggerFactory;

/** Identifies a release by the application's build and by the name that the installation gives it. */
final class Release {

    private static final Path TOKEN = Path.of("/var/run/secrets/kubernetes.io/serviceaccount/token");
    private static final long BUILD = checksumOfClassPath();

    private Release() {}

    static String idOf(String name) {
        return idOf(name, TOKEN);
    }

    /**
     * Whoever can read a resource sees the ID, and the name may be a hash of settings that include a password. The UID of
     * the pod's service account is the salt, because all replicas and releases share it, and tenants cannot read it.
     */
    static String idOf(String name, Path token) {
        ArrayNode parts = JsonNodeFactory.instance.arrayNode().add(BUILD).add(name);
        try {
            String[] jwt = Files.exists(token) ? Files.readString(token).split("\\.", -1) : new String[0];
            if (jwt.length == 3) {
                parts.add(new ObjectMapper()
                        .readTree(Base64.getUrlDecoder().decode(jwt[1]))
                        .at("/kubernetes.io/serviceaccount/uid")
                        .asText());
            }
        } catch (IOException e) {
            throw new UncheckedIOException("Could not read " + token + " to identify the release", e);
        }
        return HexFormat.of().toHexDigits(Digest.compute(parts));
    }

    /** The application comes first. The name and the size of a library are enough, and much faster to read. */
    private static long checksumOfClassPath() {
        String[] entries = System.getProperty("java.class.path", "").split(File.pathSeparator);
        CRC32 checksum = new CRC32();
        Stream.of(entries)
                .map(File::new)
                .filter(File::isFile)
                .map(jar -> jar.getName() + jar.length())
                .sorted()
                .forEach(jar -> checksum.update(jar.getBytes(StandardCharsets.UTF_8)));
        if (entries[0].isEmpty() || Files.notExists(Path.of(entries[0]))) {
            return checksum.getValue();
        }
        try (Stream<Path> files = Files.walk(Path.of(entries[0]))) {
            for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                Files.copy(file, new CheckedOutputStream(OutputStream.nullOutputStream(), checksum));
            }
        } catch (IOException | UncheckedIOException e) {
            LoggerFactory.getLogger(Release.class)
                    .warn("Could not read {} to identify the release: {}", entries[0], e.toString());
        }
        return checksum.getValue();
    }
}

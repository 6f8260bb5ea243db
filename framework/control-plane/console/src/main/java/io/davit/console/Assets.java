package io.davit.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;

/** The static files of the console and its libraries. Each is read and compressed on its first request. */
final class Assets {

    private static final String RESOURCE_ROOT = "io/davit/console/";
    private static final String LIBRARY_PREFIX = "lib/";
    private static final Pattern ASSET_NAME_PATTERN = Pattern.compile("([a-z]+/)?[a-z-]+\\.(html|js|css|svg)");

    private static final Map<String, String> CONTENT_TYPES = Map.of(
            "html", "text/html; charset=utf-8",
            "js", "text/javascript; charset=utf-8",
            "css", "text/css; charset=utf-8",
            "svg", "image/svg+xml");

    private final Map<String, Asset> cache = new ConcurrentHashMap<>();

    /** A static file, ready to be served. */
    static final class Asset {
        final String contentType;
        final String etag;
        final byte[] uncompressed;
        final byte[] gzipped;

        private Asset(String name, byte[] content) {
            this.contentType = CONTENT_TYPES.getOrDefault(name.substring(name.lastIndexOf('.') + 1), "");
            this.etag = "W/\"" + RandomSecrets.sha256Hex(content).substring(0, 20) + "\"";
            this.uncompressed = content;
            this.gzipped = gzip(content);
        }
    }

    /** Finds a file by its relative path, such as {@code views/list.js}. */
    Optional<Asset> find(String name) {
        if (!ASSET_NAME_PATTERN.matcher(name).matches()) {
            return Optional.empty();
        }
        return Optional.ofNullable(cache.computeIfAbsent(
                name,
                unused -> loadContent(name).map(bytes -> new Asset(name, bytes)).orElse(null)));
    }

    private static Optional<byte[]> loadContent(String name) {
        return name.startsWith(LIBRARY_PREFIX)
                ? loadThirdPartyLibrary(name.substring(LIBRARY_PREFIX.length()))
                : readResource(RESOURCE_ROOT + "page/" + name);
    }

    private static Optional<byte[]> loadThirdPartyLibrary(String name) {
        return new String(readResource(RESOURCE_ROOT + "libraries.lock").orElseThrow(), UTF_8)
                .lines()
                .map(line -> line.split(" "))
                .filter(words -> words[0].equals(name))
                .findFirst()
                .map(words -> rewriteForCsp(readVerifiedResource(words[2], words[1])));
    }

    private static byte[] readVerifiedResource(String resource, String checksum) {
        return readResource(resource)
                .filter(content -> RandomSecrets.sha256Hex(content).equals(checksum))
                .orElseThrow(() ->
                        new IllegalStateException(resource + " is missing, or its checksum is not in libraries.lock"));
    }

    /**
     * Rewrites what the Content Security Policy forbids: the bare {@code preact} import of Preact's hooks, whose import
     * map would be an inline script, and the markup with which xterm.js fills an empty row for screen readers.
     */
    private static byte[] rewriteForCsp(byte[] module) {
        return new String(module, UTF_8)
                .replace("from\"preact\"", "from\"./preact.js\"")
                .replace(".innerHTML=\"&nbsp;\"", ".textContent=\"\\xa0\"")
                .getBytes(UTF_8);
    }

    private static Optional<byte[]> readResource(String resource) {
        try (InputStream in = Assets.class.getClassLoader().getResourceAsStream(resource)) {
            return in == null ? Optional.empty() : Optional.of(in.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static byte[] gzip(byte[] content) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(bytes)) {
            out.write(content);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }
}

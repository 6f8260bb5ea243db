package io.davit.repository.restic;

import com.sun.net.httpserver.HttpExchange;
import io.davit.model.json.Json;
import io.davit.repository.blobstore.BlobContent;
import io.davit.repository.chunk.ContentHash;
import io.davit.repository.restic.format.FormatException;
import io.davit.repository.transfer.MappedFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.security.MessageDigest;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.node.ArrayNode;

/**
 * Handles the requests of one data mover. Nothing is ever deleted or replaced. Locks and index files are acknowledged
 * and discarded, so a killed data mover leaves none behind.
 *
 * @see <a href="https://restic.readthedocs.io/en/stable/100_references.html#rest-backend">REST Backend</a>
 */
final class ResticRestHandler {

    private static final Pattern REQUEST_PATH_PATTERN =
            Pattern.compile("/(config|(data|index|keys|locks|snapshots)/([0-9a-f]{64})?)");
    private static final Pattern RANGE_HEADER_PATTERN = Pattern.compile("bytes=([0-9]{1,9})-([0-9]{1,9})?");
    private static final int MAX_SNAPSHOT_BYTES = 1 << 20;
    private static final int BUFFER_SIZE = 64 << 10;

    private static final int MAX_PACK_BYTES = BlobContent.MEMORY_LIMIT_BYTES;

    /** Fits into one TLS record. The JDK's server follows each full record with a tiny one, in a packet of its own. */
    private static final int TLS_RECORD_SIZE = 16_256;

    private final ResticRepositoryView view;

    ResticRestHandler(ResticRepositoryView view) {
        this.view = view;
    }

    void handle(HttpExchange exchange) throws IOException {
        Matcher path = REQUEST_PATH_PATTERN.matcher(exchange.getRequestURI().getRawPath());
        if (!path.matches()) {
            respond(exchange, 404);
            return;
        }
        String name = path.group(1);
        String method = exchange.getRequestMethod();
        Optional<VolumeWriter> writer =
                view.writer().filter(_ -> path.group(3) != null && !name.startsWith(ResticRepository.KEYS_FOLDER));
        if (method.equals("GET") && name.endsWith("/")) {
            handleList(exchange, name);
        } else if ((method.equals("GET") || method.equals("HEAD")) && !name.endsWith("/")) {
            handleRead(exchange, name);
        } else if (method.equals("POST") && writer.isPresent()) {
            handleWrite(exchange, name, writer.get());
        } else {
            respond(exchange, method.equals("DELETE") && name.startsWith("locks/") ? 200 : 403);
        }
    }

    static void respond(HttpExchange exchange, int status) throws IOException {
        exchange.sendResponseHeaders(status, -1);
    }

    private void handleList(HttpExchange exchange, String folder) throws IOException {
        ArrayNode files = Json.array();
        view.list(folder)
                .forEach((name, size) -> files.addObject().put("name", name).put("size", size));
        byte[] body = Json.bytes(files);
        exchange.getResponseHeaders().set("Content-Type", "application/vnd.x.restic.rest.v2");
        exchange.sendResponseHeaders(200, body.length);
        exchange.getResponseBody().write(body);
    }

    private void handleRead(HttpExchange exchange, String name) throws IOException {
        ResticRepositoryView.FileContent file = view.find(name).orElse(null);
        if (file == null) {
            respond(exchange, 404);
            return;
        }
        if (exchange.getRequestMethod().equals("HEAD")) {
            exchange.getResponseHeaders().set("Content-Length", Integer.toString(file.size()));
            respond(exchange, 200);
            return;
        }
        Matcher range = RANGE_HEADER_PATTERN.matcher(
                Objects.requireNonNullElse(exchange.getRequestHeaders().getFirst("Range"), ""));
        boolean partial = range.matches();
        int from = partial ? Integer.parseInt(range.group(1)) : 0;
        int end = partial && range.group(2) != null ? Integer.parseInt(range.group(2)) + 1 : file.size();
        if (from >= end || end > file.size()) {
            respond(exchange, 416);
            return;
        }
        try (InputStream content = file.rangeOpener().open(from, end - from)) {
            byte[] buffer = new byte[TLS_RECORD_SIZE];
            // Before the headers, so that a failure of the location can still determine the status.
            int count = content.readNBytes(buffer, 0, TLS_RECORD_SIZE);
            if (partial) {
                exchange.getResponseHeaders()
                        .set("Content-Range", "bytes %d-%d/%d".formatted(from, end - 1, file.size()));
            }
            exchange.sendResponseHeaders(partial ? 206 : 200, end - from);
            for (; count > 0; count = content.readNBytes(buffer, 0, TLS_RECORD_SIZE)) {
                exchange.getResponseBody().write(buffer, 0, count);
            }
        } catch (FormatException lost) {
            respond(exchange, 404);
        }
    }

    private static void handleWrite(HttpExchange exchange, String name, VolumeWriter writer) throws IOException {
        InputStream body = exchange.getRequestBody();
        if (name.startsWith(ResticRepository.PACKS_FOLDER)) {
            writePack(body, ResticRepository.parseId(name), writer);
        } else if (name.startsWith(ResticRepository.SNAPSHOTS_FOLDER)) {
            writer.addSnapshot(body.readNBytes(MAX_SNAPSHOT_BYTES));
        } else {
            body.transferTo(OutputStream.nullOutputStream());
        }
        respond(exchange, 200);
    }

    /** Receives the pack into a file, because nothing may be stored before its hash is checked. */
    private static void writePack(InputStream body, ContentHash id, VolumeWriter writer) throws IOException {
        try (RandomAccessFile spool = MappedFile.openTemporaryFile()) {
            MessageDigest digest = ContentHash.newDigest();
            byte[] buffer = new byte[BUFFER_SIZE];
            int size = 0;
            for (int count; (count = body.readNBytes(buffer, 0, BUFFER_SIZE)) > 0; size += count) {
                if (size + count > MAX_PACK_BYTES) {
                    throw new FormatException(
                            "a pack exceeds %d MiB: raise the operator's memory limit".formatted(MAX_PACK_BYTES >> 20));
                }
                ContentHash.updateDigest(digest, buffer, 0, count);
                spool.write(buffer, 0, count);
            }
            if (!ContentHash.of(digest).equals(id)) {
                throw new FormatException("pack " + id + " does not match its hash");
            }
            writer.addPack(id, BlobContent.of(spool));
        }
    }
}

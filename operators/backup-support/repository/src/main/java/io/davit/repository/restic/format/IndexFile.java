package io.davit.repository.restic.format;

import com.github.luben.zstd.ZstdOutputStreamNoFinalizer;
import io.davit.model.json.Json;
import io.davit.repository.chunk.ContentHash;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/** A file in {@code index/}, which repeats the headers of several packs. */
public final class IndexFile {

    /** A file ends with the pack that brings it to this many blobs. */
    public static final int TARGET_BLOB_COUNT = 10_000;

    private IndexFile() {}

    /** Writes as many files as the packs need. */
    public static void write(ResticKey key, BlobIndex index, Collection<BlobIndex.Pack> packs, Consumer<byte[]> files) {
        for (Iterator<BlobIndex.Pack> remaining = packs.iterator(); remaining.hasNext(); ) {
            ByteArrayOutputStream file = new ByteArrayOutputStream();
            file.write(JsonFiles.COMPRESSED_FORMAT_BYTE);
            try (JsonGenerator json = Json.mapper().createGenerator(new ZstdOutputStreamNoFinalizer(file, 1))) {
                json.writeStartObject().writeArrayPropertyStart("packs");
                for (int blobs = 0; blobs < TARGET_BLOB_COUNT && remaining.hasNext(); ) {
                    BlobIndex.Pack pack = remaining.next();
                    json.writeStartObject()
                            .writeStringProperty("id", pack.id().toString())
                            .writeArrayPropertyStart("blobs");
                    pack.blobs().forEach(number -> write(json, index.getBlob(number)));
                    json.writeEndArray().writeEndObject();
                    blobs += pack.end() - pack.first();
                }
                json.writeEndArray().writeEndObject();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            files.accept(key.encrypt(file.toByteArray()));
        }
    }

    private static void write(JsonGenerator json, Blob blob) {
        json.writeStartObject()
                .writeStringProperty("id", blob.id().toString())
                .writeStringProperty("type", blob.isTree() ? "tree" : "data")
                .writeNumberProperty("offset", blob.offset())
                .writeNumberProperty("length", blob.length())
                .writeNumberProperty("uncompressed_length", blob.uncompressedLength())
                .writeEndObject();
    }

    /** Adds the wanted packs of a file from {@link #write} to the index, and returns the IDs of all its packs. */
    public static List<ContentHash> read(
            ResticKey key, byte[] file, Predicate<ContentHash> packFilter, BlobIndex index) {
        List<ContentHash> packs = new ArrayList<>();
        try (JsonParser json = JsonFiles.open(key, file)) {
            JsonFiles.seekToProperty(json, "packs");
            while (json.nextToken() == JsonToken.START_OBJECT) {
                ContentHash pack =
                        ContentHash.parse(JsonFiles.seekToProperty(json, "id").getString());
                packs.add(pack);
                JsonFiles.seekToProperty(json, "blobs");
                if (packFilter.test(pack)) {
                    index.addPack(
                            pack,
                            Stream.generate(json::nextToken)
                                    .takeWhile(JsonToken.START_OBJECT::equals)
                                    .map(_ -> readBlob(json))
                                    .iterator());
                } else {
                    json.skipChildren();
                }
                json.nextToken();
            }
            return packs;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Blob readBlob(JsonParser json) {
        Blob blob = new Blob(
                ContentHash.parse(JsonFiles.seekToProperty(json, "id").getString()),
                JsonFiles.seekToProperty(json, "type").getString().equals("tree"),
                JsonFiles.seekToProperty(json, "offset").getIntValue(),
                JsonFiles.seekToProperty(json, "length").getIntValue(),
                JsonFiles.seekToProperty(json, "uncompressed_length").getIntValue());
        json.nextToken();
        return blob;
    }
}

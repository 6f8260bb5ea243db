package io.davit.kinds.openapi;

import io.davit.model.json.Json;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A serialized, immutable OpenAPI document. Callers must not modify the returned bytes. */
public final class OpenApiDocument {

    private final OpenApiVersion dialect;
    private final byte[] json;
    private final String hash;
    private volatile byte @Nullable [] protobuf;

    OpenApiDocument(OpenApiVersion dialect, byte[] json, String hash) {
        this.dialect = dialect;
        this.json = json;
        this.hash = hash;
    }

    public byte[] json() {
        return json;
    }

    /**
     * Returns the lazily built protobuf encoding: {@code application/com.github.proto-openapi.spec.v2.v1.0+protobuf},
     * or {@code …spec.v3…} for v3.
     */
    public byte[] protobuf() {
        byte[] cached = protobuf;
        if (cached == null) {
            cached = ProtobufWriter.write(Json.parse(json), dialect);
            protobuf = cached;
        }
        return cached;
    }

    /**
     * Returns this document merged with those of aggregated API servers.
     *
     * @param aggregatedDocuments their documents; on a conflict, this document wins
     */
    public OpenApiDocument mergedWith(List<JsonNode> aggregatedDocuments) {
        ObjectNode all = (ObjectNode) Json.parse(json);
        MessageDigest digest = OpenApi.sha256();
        digest.update(hash.getBytes(StandardCharsets.UTF_8));
        for (JsonNode other : aggregatedDocuments) {
            digest.update(Json.bytes(other));
            for (String part : List.of("paths", "definitions")) {
                ObjectNode existing = all.withObjectProperty(part);
                other.path(part).properties().stream()
                        .filter(each -> !existing.has(each.getKey()))
                        .forEach(each -> existing.set(each.getKey(), each.getValue()));
            }
        }
        return new OpenApiDocument(
                dialect, Json.bytes(all), HexFormat.of().withUpperCase().formatHex(digest.digest()));
    }

    /** Returns the content hash, for the {@code ETag} header and the {@code hash} URL parameter. */
    public String hash() {
        return hash;
    }
}

package io.davit.kinds.openapi;

import io.davit.model.json.Json;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A document, ready to be sent. Immutable; the bytes it gives are not to be changed. */
public final class OpenApiDocument {

    private final Dialect dialect;
    private final byte[] json;
    private final String hash;
    private volatile byte @Nullable [] protobuf;

    OpenApiDocument(Dialect dialect, byte[] json, String hash) {
        this.dialect = dialect;
        this.json = json;
        this.hash = hash;
    }

    public byte[] json() {
        return json;
    }

    /**
     * The same in protobuf: {@code application/com.github.proto-openapi.spec.v2.v1.0+protobuf}, for v3 {@code …spec.v3…}. Made when
     * first asked for.
     */
    public byte[] protobuf() {
        byte[] known = protobuf;
        if (known == null) {
            known = ProtobufWriter.write(Json.parse(json), dialect);
            protobuf = known;
        }
        return known;
    }

    /**
     * The same with what other servers serve.
     *
     * @param others their documents; what this one has stays as it is
     */
    public OpenApiDocument with(List<JsonNode> others) {
        ObjectNode all = (ObjectNode) Json.parse(json);
        MessageDigest digest = OpenApi.sha256();
        digest.update(hash.getBytes(StandardCharsets.UTF_8));
        for (JsonNode other : others) {
            digest.update(Json.bytes(other));
            for (String part : List.of("paths", "definitions")) {
                ObjectNode present = all.withObjectProperty(part);
                other.path(part).properties().stream()
                        .filter(each -> !present.has(each.getKey()))
                        .forEach(each -> present.set(each.getKey(), each.getValue()));
            }
        }
        return new OpenApiDocument(
                dialect, Json.bytes(all), HexFormat.of().withUpperCase().formatHex(digest.digest()));
    }

    /** Changes when the document does: for {@code ETag} and the {@code hash} of its address. */
    public String hash() {
        return hash;
    }
}

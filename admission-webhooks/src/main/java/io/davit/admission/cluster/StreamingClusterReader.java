package io.davit.admission.cluster;

import io.davit.model.json.Json;
import io.davit.operator.client.ClusterClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.function.Consumer;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.node.ObjectNode;

/** Reads lists one object at a time, because a page of large objects may not fit into memory. */
record StreamingClusterReader(ClusterClient api) implements ClusterReader {

    private static final ObjectReader VALUE_READER =
            Json.mapper().reader().without(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    @Override
    public ObjectNode get(String path, String accept) {
        try {
            return Json.parseObject(api.readBytes(path, accept));
        } catch (KubernetesClientException e) {
            throw new RequestFailedException(e.getCode(), String.valueOf(e.getMessage()));
        }
    }

    @Override
    public String readPage(String path, Consumer<ObjectNode> action) {
        try (InputStream body = api.open(path);
                JsonParser parser = VALUE_READER.createParser(body)) {
            String continueToken = "";
            parser.nextToken();
            for (String field = parser.nextName(); field != null; field = parser.nextName()) {
                if (parser.nextToken() == JsonToken.START_ARRAY && field.equals("items")) {
                    while (parser.nextToken() == JsonToken.START_OBJECT) {
                        action.accept((ObjectNode) VALUE_READER.readTree(parser));
                    }
                } else if (field.equals("metadata")) {
                    continueToken =
                            VALUE_READER.readTree(parser).path("continue").asString("");
                } else {
                    parser.skipChildren();
                }
            }
            // Closing the body before its end would close the connection.
            body.transferTo(OutputStream.nullOutputStream());
            return continueToken;
        } catch (KubernetesClientException e) {
            throw new RequestFailedException(e.getCode(), String.valueOf(e.getMessage()));
        } catch (IOException | JacksonException e) {
            throw new RequestFailedException(0, "cannot read the list: " + e.getMessage());
        }
    }
}

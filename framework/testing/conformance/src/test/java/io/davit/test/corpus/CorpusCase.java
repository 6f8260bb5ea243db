package io.davit.test.corpus;

import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A request for one object, and the response recorded from Kubernetes.
 *
 * @param fileName such as {@code rejected-no-key}; the part after the first hyphen is the object's name
 * @param content the file's fields: {@code about}, {@code before} (the existing object), {@code under} (the schema it
 *     was created with), {@code do} (create, update, merge, apply or json), {@code subresource}, {@code query},
 *     {@code version}, {@code object} or {@code patch}, {@code readAs} (another version to read), and {@code answer}
 */
record CorpusCase(String fileName, ObjectNode content) {

    String objectName() {
        return fileName.substring(fileName.indexOf('-') + 1);
    }

    boolean isAccepted() {
        return fileName.startsWith("accepted-");
    }

    boolean createdUnderLaxerSchema() {
        return content.has("under");
    }

    Optional<ObjectNode> existingObject() {
        return Optional.ofNullable((ObjectNode) content.get("before"));
    }

    String verb() {
        return content.path("do").asString();
    }

    JsonNode requestBody() {
        return content.path(content.has("patch") ? "patch" : "object").deepCopy();
    }

    String version() {
        return content.has("version") ? content.path("version").asString() : version(requestBody());
    }

    static String version(JsonNode object) {
        String apiVersion = object.path("apiVersion").asString();
        return apiVersion.substring(apiVersion.indexOf('/') + 1);
    }

    String subresource() {
        return content.has("subresource") ? "/" + content.path("subresource").asString() : "";
    }

    String query() {
        return content.path("query").asString("");
    }

    Optional<String> readAsVersion() {
        return content.has("readAs") ? Optional.of(content.path("readAs").asString()) : Optional.empty();
    }

    JsonNode expectedResponse() {
        return content.path("answer");
    }
}
